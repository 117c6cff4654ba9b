//! The protocol: lists, calls on worker threads, cancellation, progress, and elicitation in both generations.

use std::path::Path;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ClientResult, CustomRequest, CustomResult, ElicitRequest,
    ElicitRequestParams, ElicitResult, ElicitationAction, ErrorCode, GetPromptRequestParams, GetPromptResponse,
    GetPromptResult, Implementation, InputRequest, InputRequiredResult, ListPromptsResult, ListResourcesResult,
    ListToolsResult, PaginatedRequestParams, ProgressNotificationParam, Prompt, PromptArgument, PromptMessage,
    ProtocolVersion, ReadResourceRequestParams, ReadResourceResponse, ReadResourceResult, Resource, ResourceContents,
    Role, ServerCapabilities, ServerConfig, ServerRequest, ToolAnnotations,
};
use rmcp::service::{PeerRequestOptions, RequestContext, ServerInitializeError};
use rmcp::transport::async_rw::AsyncRwTransport;
use rmcp::{ErrorData, RoleServer, ServerHandler, ServiceExt};
use serde_json::Value;
use tokio::sync::Semaphore;

use super::arguments::{self, Arguments, Object};
use super::form::{Filled, Form};
use super::prompts::{INSTRUCTIONS, PROMPTS};
use super::root::Root;
use super::tools::{Access, Call, Reply, TOOLS, Tool};
use super::{input, pages, result};
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::model::brief::Date;
use crate::text::clip::clip;

/// A longer message is answered with an error, without being held in memory.
const MESSAGE_BYTES: usize = 1 << 20;
/// Calls that run at the same time; the others wait.
const WORKERS: u32 = 4;
const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);
/// The time that running calls get to finish their files after the client has gone.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(5);
const RESOURCES_PER_PAGE: usize = 100;
const MARKDOWN: &str = "text/markdown";
/// The key of the only input request of a call.
const FORM: &str = "questions";

type Context = RequestContext<RoleServer>;
type Clock = Box<dyn Fn() -> Result<Date, Failure> + Send + Sync>;

struct Server {
    root: Arc<Root>,
    today: Clock,
    workers: Arc<Semaphore>,
}

/// Serves one client on stdin and stdout until it closes them.
pub(crate) fn serve(folder: &Path, today: Clock) -> Result<(), Failure> {
    let workers = Arc::new(Semaphore::new(WORKERS as usize));
    let server = Server { root: Arc::new(Root::enter(folder)?), today, workers: Arc::clone(&workers) };
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        // Workers get the stack of a main thread, on which the same tasks run as commands.
        .thread_stack_size(8 << 20)
        // One more each for stdin and stdout. Without a limit, a busy machine adds threads, and each keeps its memory.
        .max_blocking_threads(WORKERS as usize + 2)
        .build();
    let runtime = runtime.map_err(|e| Failure::new(format_args!("cannot start the server: {e}")))?;
    let served = runtime.block_on(async {
        let (messages, forwarded) = tokio::io::duplex(1 << 16);
        tokio::spawn(input::forward(tokio::io::stdin(), forwarded, MESSAGE_BYTES));
        let transport = AsyncRwTransport::new(messages, tokio::io::stdout()).with_max_line_length(MESSAGE_BYTES);
        match server.serve(transport).await {
            Ok(running) => drop(running.waiting().await),
            Err(ServerInitializeError::ConnectionClosed(_)) => {}
            Err(e) => return Err(Failure::new(format_args!("the client did not open a session: {e}"))),
        }
        drop(tokio::time::timeout(SHUTDOWN_GRACE, workers.acquire_many(WORKERS)).await);
        Ok(())
    });
    // A pending read of stdin cannot be cancelled.
    runtime.shutdown_background();
    served
}

impl Server {
    /// Runs a tool on a worker, and reports progress until it ends or is cancelled.
    async fn run(
        &self,
        tool: &'static Tool,
        given: Object,
        filled: Option<Filled>,
        context: &Context,
    ) -> Result<Reply, Failure> {
        let token = context.ct.clone();
        let call = Call {
            tool,
            arguments: Arguments::read(tool.parameters, given)?,
            root: Arc::clone(&self.root),
            today: (self.today)()?,
            has_forms: has_forms(context),
            filled,
            cancelled: Box::new(move || token.is_cancelled()),
            warnings: OnceLock::new(),
        };
        let work = async {
            let permit = Arc::clone(&self.workers).acquire_owned().await;
            let worker = tokio::task::spawn_blocking(move || {
                let _permit = permit;
                call.run()
            });
            worker.await.unwrap_or_else(|e| Err(Failure::new(format_args!("{} failed unexpectedly: {e}", tool.name))))
        };
        tokio::select! {
            reply = work => reply,
            () = context.ct.cancelled() => Err(Failure::new("the call was cancelled")),
            never = report_progress(tool, context) => match never {},
        }
    }
}

/// Counts the seconds of a call, which also keeps clients from timing out.
async fn report_progress(tool: &Tool, context: &Context) -> std::convert::Infallible {
    let mut elapsed = Duration::ZERO;
    loop {
        tokio::time::sleep(PROGRESS_INTERVAL).await;
        elapsed += PROGRESS_INTERVAL;
        if let Some(token) = context.meta.get_progress_token() {
            let progress = ProgressNotificationParam::new(token, elapsed.as_secs_f64());
            let message = format!("{}: {} s", tool.name, elapsed.as_secs());
            drop(context.peer.notify_progress(progress.with_message(message)).await);
        }
    }
}

/// A client that declares elicitation without a mode supports forms.
fn has_forms(context: &Context) -> bool {
    let elicitation = context.client_capabilities().and_then(|capabilities| capabilities.elicitation);
    elicitation.is_some_and(|modes| modes.form.is_some() || modes.url.is_none())
}

/// From this revision on, a server returns its request and the client repeats the call with the reply.
fn repeats_calls(context: &Context) -> bool {
    context.protocol_version().is_some_and(|version| version.as_str() >= ProtocolVersion::V_2026_07_28.as_str())
}

fn elicitation(form: &Form) -> Result<ElicitRequest, ErrorData> {
    let requested_schema = serde_json::from_value(form.schema.clone()).map_err(internal)?;
    let message = form.message.clone();
    Ok(ElicitRequest::new(ElicitRequestParams::FormElicitationParams { meta: None, message, requested_schema }))
}

/// Sends a form to a client of an earlier revision, and withdraws it if the call is cancelled.
async fn elicit(request: ElicitRequest, context: &Context) -> Option<ElicitResult> {
    let request = ServerRequest::ElicitRequest(request);
    let mut sent = context.peer.send_cancellable_request(request, PeerRequestOptions::no_options()).await.ok()?;
    tokio::select! {
        reply = &mut sent.rx => match reply {
            Ok(Ok(ClientResult::ElicitResult(reply))) => Some(reply),
            _ => None,
        },
        () = context.ct.cancelled() => {
            drop(sent.cancel(None).await);
            None
        }
    }
}

fn filled(state: String, reply: Option<ElicitResult>) -> Filled {
    let accepted = reply.filter(|reply| reply.action == ElicitationAction::Accept);
    Filled { state, content: accepted.and_then(|reply| reply.content?.as_object().cloned()) }
}

fn internal(error: impl std::fmt::Display) -> ErrorData {
    ErrorData::internal_error(error.to_string(), None)
}

fn unknown<'a>(kind: &str, name: &str, known: impl Iterator<Item = &'a str>) -> ErrorData {
    let known = known.collect_vec().join(", ");
    ErrorData::invalid_params(format!("unknown {kind} \"{}\"; expected one of {known}", clip(name, 60)), None)
}

fn described(tool: &Tool) -> rmcp::model::Tool {
    let annotations = ToolAnnotations::new()
        .read_only(tool.access == Access::Reads)
        .destructive(tool.access == Access::Replaces)
        .idempotent(tool.access != Access::Asks)
        .open_world(false);
    let schema = arguments::schema(tool.parameters).as_object().cloned().unwrap_or_default();
    rmcp::model::Tool::new(tool.name, tool.description, schema).with_title(tool.title).with_annotations(annotations)
}

impl ServerHandler for Server {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_prompts().enable_resources().enable_tools().build())
            .with_server_info(Implementation::new("dsbench", env!("CARGO_PKG_VERSION")))
            .with_instructions(INSTRUCTIONS)
    }

    async fn on_custom_request(&self, request: CustomRequest, _: Context) -> Result<CustomResult, ErrorData> {
        let reason = request.params.as_ref().and_then(|params| params["reason"].as_str());
        Err(match reason.filter(|_| request.method == input::UNREADABLE) {
            Some(reason) => ErrorData::parse_error(format!("the request cannot be read: {reason}"), None),
            None => ErrorData::new(ErrorCode::METHOD_NOT_FOUND, request.method.clone(), None),
        })
    }

    async fn list_tools(&self, _: Option<PaginatedRequestParams>, _: Context) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(TOOLS.iter().map(|tool| described(tool)).collect_vec()))
    }

    async fn call_tool(&self, request: CallToolRequestParams, context: Context) -> Result<CallToolResponse, ErrorData> {
        let Some(tool) = TOOLS.iter().find(|tool| tool.name == request.name) else {
            return Err(unknown("tool", &request.name, TOOLS.iter().map(|tool| tool.name)));
        };
        let given = request.arguments.unwrap_or_default();
        let reply = request.input_responses.and_then(|mut replies| serde_json::from_value(replies.remove(FORM)?).ok());
        let mut last = request.request_state.map(|state| filled(state, reply));
        loop {
            let form = match self.run(tool, given.clone(), last, &context).await {
                Ok(Reply::Done(done)) => return Ok(CallToolResult::structured(done).into()),
                Err(failure) => return Ok(CallToolResult::structured_error(result::failed(&failure)).into()),
                Ok(Reply::Form(form)) => form,
            };
            let request = elicitation(&form)?;
            if repeats_calls(&context) {
                let requests = [(FORM.to_owned(), InputRequest::Elicitation(request))].into();
                return Ok(InputRequiredResult::new(Some(requests), Some(form.state)).into());
            }
            last = Some(filled(form.state, elicit(request, &context).await));
        }
    }

    async fn list_resources(
        &self,
        page: Option<PaginatedRequestParams>,
        _: Context,
    ) -> Result<ListResourcesResult, ErrorData> {
        let offset = page.and_then(|page| page.cursor).map_or(Ok(0), |cursor| cursor.parse::<usize>());
        let offset = offset.map_err(|_| ErrorData::invalid_params("the cursor is not one of this list", None))?;
        let mut rest = pages::all().skip(offset);
        let listed = rest.by_ref().take(RESOURCES_PER_PAGE).map(|(page, purpose)| {
            let mut resource =
                Resource::new(pages::uri(page), page.path).with_title(page.title()).with_mime_type(MARKDOWN);
            resource.description = purpose.map(Into::into);
            resource
        });
        let mut list = ListResourcesResult::with_all_items(listed.collect_vec());
        list.next_cursor = rest.next().map(|_| (offset + RESOURCES_PER_PAGE).to_string());
        Ok(list)
    }

    async fn read_resource(
        &self,
        request: ReadResourceRequestParams,
        _: Context,
    ) -> Result<ReadResourceResponse, ErrorData> {
        let page = pages::at(&request.uri).ok_or_else(|| {
            let uri = clip(&request.uri, 100);
            ErrorData::resource_not_found(format!("there is no page {uri}; resources/list names all pages"), None)
        })?;
        Ok(ReadResourceResult::new(vec![ResourceContents::text(page.read(), request.uri).with_mime_type(MARKDOWN)])
            .into())
    }

    async fn list_prompts(
        &self,
        _: Option<PaginatedRequestParams>,
        _: Context,
    ) -> Result<ListPromptsResult, ErrorData> {
        let prompts = PROMPTS.iter().map(|prompt| {
            let (name, description) = prompt.argument;
            let argument = PromptArgument::new(name).with_description(description).with_required(false);
            Prompt::new(prompt.name, Some(prompt.description), Some(vec![argument]))
        });
        Ok(ListPromptsResult::with_all_items(prompts.collect_vec()))
    }

    async fn get_prompt(&self, request: GetPromptRequestParams, _: Context) -> Result<GetPromptResponse, ErrorData> {
        let Some(prompt) = PROMPTS.iter().find(|prompt| prompt.name == request.name) else {
            return Err(unknown("prompt", &request.name, PROMPTS.iter().map(|prompt| prompt.name)));
        };
        let argument = request.arguments.as_ref().and_then(|all| all.get(prompt.argument.0)).and_then(Value::as_str);
        Ok(GetPromptResult::new(vec![PromptMessage::new_text(Role::User, prompt.text(argument))]).into())
    }
}

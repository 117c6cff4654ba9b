//! Sets the terminal modes and restores them on every exit: quit, error, panic, signal and suspend all call
//! [`restore`]. It never queries the terminal for the cursor position, colours or capabilities.

use std::cell::RefCell;
use std::io::{self, IsTerminal, Write};
use std::panic;
use std::rc::Rc;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::Sender;

use crossterm::cursor::{Hide, Show};
use crossterm::event::{DisableBracketedPaste, DisableMouseCapture, EnableBracketedPaste, EnableMouseCapture};
use crossterm::style::{ResetColor, SetAttribute};
use crossterm::terminal::{
    BeginSynchronizedUpdate, Clear, ClearType, DisableLineWrap, EnableLineWrap, EndSynchronizedUpdate,
    EnterAlternateScreen, LeaveAlternateScreen, disable_raw_mode, enable_raw_mode,
};
use crossterm::{execute, queue};
use ratatui::backend::CrosstermBackend;
use ratatui::layout::Rect;
use ratatui::{Frame, Terminal};

use super::input::Event;

/// Whether the modes are set; the panic hook and `Drop` may both try to restore them.
static TAKEN: AtomicBool = AtomicBool::new(false);
static HOOK: Once = Once::new();
/// Whether mouse capture is configured.
static MOUSE: AtomicBool = AtomicBool::new(false);

/// The reason why the terminal is unusable, with commands to run instead.
pub fn refusal() -> Option<String> {
    let term = std::env::var("TERM").unwrap_or_default();
    refusal_for(io::stdin().is_terminal(), io::stdout().is_terminal(), &term)
}

/// [`refusal`] on plain facts: whether standard input and output are terminals, and the value of `TERM`.
pub fn refusal_for(input: bool, output: bool, term: &str) -> Option<String> {
    let what = match (input, output) {
        (false, false) => "standard input and output are not a terminal",
        (false, true) => "standard input is not a terminal",
        (true, false) => "standard output is not a terminal",
        (true, true) if term == "dumb" => "TERM=dumb does not support cursor movement",
        (true, true) => return None,
    };
    Some(format!(
        "the interactive session requires a terminal: {what}\nuse `dsbench ask FILE` to answer questions line by line, \
          `dsbench check FILE` for findings,\n`dsbench derive FILE` for numbers, or `dsbench export FILE` for \
          the document"
    ))
}

/// A duplicate of standard output, because a hung thread may hold its lock while another restores the terminal.
#[cfg(unix)]
fn device() -> impl Write {
    use std::os::fd::AsFd;
    static DEVICE: std::sync::OnceLock<Option<std::fs::File>> = std::sync::OnceLock::new();
    let file = DEVICE.get_or_init(|| io::stdout().as_fd().try_clone_to_owned().map(std::fs::File::from).ok());
    let device: Box<dyn Write> = match file {
        Some(file) => Box::new(file),
        None => Box::new(io::stdout()),
    };
    device
}

#[cfg(not(unix))]
fn device() -> impl Write {
    io::stdout()
}

/// Buffers a frame so that it reaches the terminal in one write.
#[derive(Debug, Default, Clone)]
struct FrameBuffer {
    bytes: Rc<RefCell<Vec<u8>>>,
}

impl FrameBuffer {
    fn send(&self) -> io::Result<()> {
        let mut out = device();
        out.write_all(&self.bytes.take())?;
        out.flush()
    }
}

impl Write for FrameBuffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.bytes.borrow_mut().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The terminal in raw mode; dropping it restores the terminal.
#[derive(Debug)]
pub struct Screen {
    terminal: Terminal<CrosstermBackend<FrameBuffer>>,
    frame: FrameBuffer,
    /// The terminal content is unknown, so the next frame is drawn in full.
    stale: bool,
    /// `suspend` has already set the modes again, so the coming SIGCONT needs no action.
    resumed: bool,
}

impl Screen {
    /// Enables raw mode, the alternate screen, bracketed paste and optionally the mouse. An error undoes all of them.
    pub fn open(mouse: bool) -> io::Result<Screen> {
        HOOK.call_once(install_panic_hook);
        MOUSE.store(mouse, Ordering::SeqCst);
        // The library's own reading of NO_COLOR turns a colour command into a full reset, which erases bold and
        // reverse with it. The variable is read by the theme instead.
        crossterm::style::force_color_output(true);
        let mut frame = FrameBuffer::default();
        enter(&mut frame)?;
        match Terminal::new(CrosstermBackend::new(frame.clone())) {
            Ok(terminal) => Ok(Screen { terminal, frame, stale: false, resumed: false }),
            Err(error) => {
                restore();
                Err(error)
            }
        }
    }

    /// Draws one frame inside a synchronized update and writes it in one piece.
    pub fn draw(&mut self, paint: impl FnOnce(&mut Frame)) -> io::Result<()> {
        queue!(self.terminal.backend_mut(), BeginSynchronizedUpdate)?;
        if self.stale {
            self.stale = false;
            let size = self.terminal.size()?;
            self.terminal.resize(Rect::new(0, 0, size.width, size.height))?;
        }
        self.terminal.draw(paint)?;
        queue!(self.terminal.backend_mut(), EndSynchronizedUpdate)?;
        self.frame.send()
    }

    /// Makes the next frame a full redraw, as needed after another program has used the screen.
    pub fn forget(&mut self) {
        self.stale = true;
    }

    /// Writes bytes outside a frame, such as a copy request, without sanitising them.
    pub fn send(&mut self, bytes: &[u8]) -> io::Result<()> {
        let mut out = device();
        out.write_all(bytes)?;
        out.flush()
    }

    /// Restores the terminal while `work` runs, for example an editor.
    pub fn lend<T>(&mut self, work: impl FnOnce() -> T) -> io::Result<T> {
        restore();
        let result = work();
        enter(&mut self.frame)?;
        self.forget();
        Ok(result)
    }

    /// Stops the program as ctrl-z does, and returns once it is continued.
    #[cfg(unix)]
    pub fn suspend(&mut self) -> io::Result<()> {
        self.resumed = true;
        self.lend(|| signal_hook::low_level::emulate_default_handler(signal_hook::consts::SIGTSTP))?
    }

    #[cfg(not(unix))]
    pub fn suspend(&mut self) -> io::Result<()> {
        Ok(())
    }

    /// Sets the modes again after the program was stopped from outside: the shell has undone them.
    pub fn reclaim(&mut self) -> io::Result<()> {
        if std::mem::take(&mut self.resumed) {
            return Ok(());
        }
        TAKEN.store(false, Ordering::SeqCst);
        let _ = disable_raw_mode();
        enter(&mut self.frame)?;
        self.forget();
        Ok(())
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        restore();
    }
}

/// Enables raw mode and queues the other modes, which are sent in one write with the next frame.
fn enter(frame: &mut FrameBuffer) -> io::Result<()> {
    TAKEN.store(true, Ordering::SeqCst);
    let done = enable_raw_mode().and_then(|()| {
        queue!(frame, EnterAlternateScreen, Clear(ClearType::All), DisableLineWrap, EnableBracketedPaste, Hide)
    });
    let done =
        done.and_then(|()| if MOUSE.load(Ordering::SeqCst) { queue!(frame, EnableMouseCapture) } else { Ok(()) });
    if done.is_err() {
        restore();
    }
    done
}

/// Resets every mode in reverse order and ignores errors. Safe to call twice.
pub fn restore() {
    if !TAKEN.swap(false, Ordering::SeqCst) {
        return;
    }
    if MOUSE.load(Ordering::SeqCst) {
        let _ = execute!(device(), DisableMouseCapture);
    }
    let _ = execute!(
        device(),
        EndSynchronizedUpdate,
        SetAttribute(crossterm::style::Attribute::Reset),
        ResetColor,
        Show,
        DisableBracketedPaste,
        EnableLineWrap,
        LeaveAlternateScreen
    );
    let _ = disable_raw_mode();
}

fn install_panic_hook() {
    let old = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        restore();
        old(info);
    }));
}

/// The signals that end, suspend and resume the program. They are buffered until `listen` is called.
#[cfg(unix)]
pub struct Signals(signal_hook::iterator::Signals);

#[cfg(unix)]
impl Signals {
    const ENDS: [i32; 5] = {
        use signal_hook::consts::{SIGABRT, SIGHUP, SIGINT, SIGQUIT, SIGTERM};
        [SIGTERM, SIGHUP, SIGINT, SIGQUIT, SIGABRT]
    };

    pub fn keep() -> io::Result<Signals> {
        use signal_hook::consts::{SIGCONT, SIGTSTP};
        signal_hook::iterator::Signals::new(Self::ENDS.iter().chain(&[SIGTSTP, SIGCONT])).map(Signals)
    }

    /// Forwards signals to the event loop. A second termination signal restores the terminal and ends the program at
    /// once, in case the loop hangs.
    pub fn listen(mut self, sender: Sender<Event>) -> io::Result<()> {
        std::thread::Builder::new().name("signals".into()).spawn(move || {
            let mut asked = false;
            for signal in self.0.forever() {
                let ends = Self::ENDS.contains(&signal);
                if sender.send(Event::Signal(signal)).is_err() || (ends && asked) {
                    restore();
                    crate::app::store::programs::stop_all();
                    let _ = signal_hook::low_level::emulate_default_handler(signal);
                    return;
                }
                asked |= ends;
            }
        })?;
        Ok(())
    }
}

#[cfg(not(unix))]
pub struct Signals;

#[cfg(not(unix))]
impl Signals {
    pub fn keep() -> io::Result<Signals> {
        Ok(Signals)
    }

    pub fn listen(self, _sender: Sender<Event>) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pipe_and_a_dumb_terminal_are_refused_with_a_command_to_run_instead() {
        for (input, output, term) in
            [(false, true, "xterm"), (true, false, "xterm"), (false, false, ""), (true, true, "dumb")]
        {
            let text = refusal_for(input, output, term).unwrap_or_default();
            assert!(text.contains("dsbench ask FILE"), "no way out is named: {text}");
            assert!(!text.contains('\u{1b}'), "an escape sequence in {text:?}");
        }
        assert_eq!(refusal_for(true, true, "xterm-256color"), None);
        assert_eq!(refusal_for(true, true, ""), None);
    }
}

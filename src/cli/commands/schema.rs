//! `dsbench schema`: prints the JSON Schema of a brief, which is generated from the field tables and committed; a test
//! keeps it current.

use crate::cli::prelude::*;
use crate::model::brief::SCHEMA;

/// Print the JSON Schema of a brief, for editors
#[derive(Debug, clap::Args)]
pub struct Args {}

pub fn run(_: &Args, context: &mut Context) -> Outcome {
    context.out.write_all(SCHEMA.as_bytes())?;
    Ok(Verdict::Yes)
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    /// Writes one line for each field, which keeps the file small and its diffs readable.
    fn write(value: &Value, indent: &str, out: &mut String) {
        const LINE: usize = 200;
        let line = value.to_string();
        let Value::Object(map) = value else { return out.push_str(&line) };
        if line.len() < LINE {
            return out.push_str(&line);
        }
        out.push('{');
        for (i, (key, value)) in map.iter().enumerate() {
            out.push_str(if i > 0 { ",\n" } else { "\n" });
            out.push_str(&format!("{indent} {}: ", Value::from(key.as_str())));
            write(value, &format!("{indent} "), out);
        }
        out.push_str(&format!("\n{indent}}}"));
    }

    /// `UPDATE_EXPECTED=1 cargo test --lib schema` regenerates the file.
    #[test]
    fn the_schema_that_is_printed_is_that_of_the_field_tables() {
        let mut made = String::new();
        write(&crate::model::brief::json_schema(), "", &mut made);
        crate::cli::commands::generated::assert_current(&(made + "\n"), super::SCHEMA, "brief.schema.json");
    }
}

//! The Brief screen: the preview of the document, and its export.

pub mod panel;
pub mod plan;

use super::Session;

/// The views of the Brief screen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Paper {
    /// The document as it would be exported.
    #[default]
    Document,
    Topology,
    Calls,
}

impl Paper {
    pub const ALL: [Paper; 3] = [Paper::Document, Paper::Topology, Paper::Calls];

    /// In one word.
    pub fn name(self) -> &'static str {
        match self {
            Paper::Document => "document",
            Paper::Topology => "topology",
            Paper::Calls => "calls",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Paper::Document => "Preview of the exported document",
            Paper::Topology => "Topology: regions, zones and replicas",
            Paper::Calls => "Calls between services",
        }
    }
}

impl Session {
    /// The brief as it would be exported.
    pub fn markdown(&self) -> String {
        self.sheet_of_paper().markdown()
    }

    /// The inputs of the document, for a worker.
    pub fn sheet_of_paper(&self) -> plan::Sheet {
        plan::Sheet::new(self)
    }
}

//! The scans of all systems in production as one result, and its difference from an earlier one.

use super::{Finding, Scan, Unread};
use crate::collect::CollectVec;
use crate::evaluation::rules::Grade;
use crate::order::Order;
use crate::sources::import::Found;
use crate::sources::import::render::Texts;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Survey {
    /// The worst first. Their findings and what they did not read are below.
    pub systems: Vec<Scan>,
    /// By system, the worst first.
    pub findings: Vec<Finding>,
    pub not_read: Vec<Unread>,
    /// Folders and files with other environments, and with systems that are not in production.
    pub others: Vec<String>,
    /// The findings that are hidden, and why.
    pub notes: Vec<String>,
    /// The position of each system among those that were imported.
    pub sources: Vec<usize>,
}

impl Survey {
    pub(crate) fn new(main: &Found, peers: &[Found], texts: &Texts) -> Self {
        let mut all: Vec<(usize, Scan)> =
            std::iter::once(main).chain(peers).map(|found| Scan::new(found, texts)).enumerate().collect_vec();
        let mut others = std::mem::take(&mut all[0].1.others);
        others.retain(|other| main.scope.peers.iter().take(peers.len()).all(|(path, _)| path != other));
        for ((_, scan), (path, _)) in all[1..].iter_mut().zip(&main.scope.peers) {
            // Two systems may have parts of one name.
            for finding in &mut scan.findings {
                finding.key = format!("{}@{path}", finding.key);
            }
        }
        let mut not_read: Vec<Unread> = Vec::new();
        for one in all.iter_mut().flat_map(|(_, scan)| std::mem::take(&mut scan.not_read)) {
            not_read.extend((!not_read.contains(&one)).then_some(one));
        }
        let count = |scan: &Scan, grade| scan.findings.iter().filter(|finding| finding.grade == grade).count();
        all.order_by_key(|(_, scan)| std::cmp::Reverse([Grade::Error, Grade::Warning].map(|grade| count(scan, grade))));
        let (sources, mut systems): (_, Vec<Scan>) = all.into_iter().unzip();
        let own = |(system, scan): (usize, &mut Scan)| {
            std::mem::take(&mut scan.findings).into_iter().map(move |finding| Finding { system, ..finding })
        };
        Self {
            findings: systems.iter_mut().enumerate().flat_map(own).collect_vec(),
            systems,
            not_read,
            others,
            sources,
            notes: Vec::new(),
        }
    }

    pub(crate) fn count(&self, grade: Grade) -> usize {
        self.findings.iter().filter(|finding| finding.grade == grade).count()
    }

    /// The keys of its findings, and of what was not read.
    pub(crate) fn keys(&self) -> impl Iterator<Item = String> {
        self.findings.iter().map(|finding| finding.key.clone()).chain(self.not_read.iter().map(Unread::key))
    }

    /// Removes what is known, and returns the number of findings among that.
    pub(crate) fn hide(&mut self, is_known: impl Fn(&str) -> bool) -> usize {
        self.not_read.retain(|one| !is_known(&one.key()));
        self.findings.extract_if(.., |finding| is_known(&finding.key)).count()
    }

    /// Keeps what an earlier state did not have, or had in a milder form. Returns the number of the others.
    pub(crate) fn since(&mut self, old: &Self) -> usize {
        // Which system counts as the main one can change.
        let name = |finding: &Finding| finding.key.split('@').next().unwrap_or_default().to_owned();
        let place = |survey: &Self, finding: &Finding| survey.systems[finding.system].place.clone();
        let is_one = old.systems.len() == 1 && self.systems.len() == 1;
        let mut by_name = std::collections::HashMap::<_, Vec<_>>::new();
        for was in &old.findings {
            by_name.entry(name(was)).or_default().push(was);
        }
        let is_old = |new: &Finding| {
            let is_same = |was: &&&Finding| is_one || was.key == new.key || place(old, was) == place(self, new);
            let has_grown = |was: &Finding| {
                new.extent.iter().any(|(path, now)| was.extent.iter().any(|(same, then)| same == path && now > then))
            };
            by_name
                .get(&name(new))
                .into_iter()
                .flatten()
                .filter(is_same)
                .any(|was| was.grade <= new.grade && !has_grown(was))
        };
        let new: Vec<Finding> = self.findings.iter().filter(|finding| !is_old(finding)).cloned().collect_vec();
        self.not_read.retain(|one| old.not_read.iter().all(|was| was.key() != one.key()));
        std::mem::replace(&mut self.findings, new).len() - self.findings.len()
    }

    /// Those of the worst system, then those of the whole.
    pub(crate) fn all_notes(&self) -> Vec<String> {
        [&self.systems[0].notes[..], &self.notes].concat()
    }

    pub(crate) fn unread(&self) -> Vec<String> {
        self.not_read.iter().map(|one| one.text.to_string()).collect_vec()
    }
}

//! DUR-03: the system of record has no backup.

use crate::evaluation::rules::prelude::*;
use crate::model::brief::StoreProduct;
use crate::model::brief::catalogue::Kind;

rule!(
    "DUR-03" "no-backup" Error Justified Data, "the system of record has no backup", topic Backup, scan IN_FILES,
    headline "a mistake can destroy the data of {part}"
);

const IN_FILES: InFiles = InFiles {
    one: "the backups of {} are turned off",
    many: "the backups of {} stores are turned off",
    detail: false,
    swaps: &[("retention", "0", "7"), ("enabled", "false", "true"), ("recovery", "false", "true")],
    elsewhere: "turn on backups, unless another store can rebuild the data",
    ..InFiles::new(40, Proof::Likely)
};

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    // Neither a cache nor a broker is a system of record unless it is stated to be one.
    let derived = *d.stated().class() == Some(DataClass::Cache) && d.stated().system_of_record().is_none();
    if derived || d.is_broker() || t.take(d.system_of_record()) != Some(true) {
        return;
    }
    let kind = d.backup_kind();
    let untested = d.stated().backup().as_ref().is_some_and(|b| b.restore_tested == Some(Or::B(false)));
    if untested && kind.value.is_some_and(|k| k != BackupKind::None) {
        let field = d.at.field("backup.restore_tested");
        t.note(field, Origin::Stated, Shown::Word("false"));
        out.report_as((Severity::Warn, rule.waivable), rule, &[&d.at], t, |finding| {
            finding
                .about("the backup has never been restored, so it may not work")
                .because(field)
                .advise("restore it in a separate environment, and record the duration and the date")
        });
        return;
    }
    let has_interval = d.stated().backup().as_ref().is_some_and(|backup| backup.interval.is_some());
    let has_backup = if kind.absent() { has_interval } else { kind.value != Some(BackupKind::None) };
    if has_backup || kind.origin == Origin::NotApplicable {
        return;
    }
    // MET-02 asks for a backup that is not stated.
    out.report_at(if kind.absent() { Severity::Info } else { Severity::Error }, rule, &[&d.at], t, |finding| {
        let missing = if kind.absent() { "no backup is stated" } else { "there is no backup" };
        let rpo = d.stated().rpo().as_ref().and_then(Or::value).filter(|rpo| rpo.get() > 0.0);
        let (action, kind, interval) = match d.stated().product().map(StoreProduct::kind) {
            // These keep no log from which a point in time could be restored.
            Some(Kind::Analytics | Kind::Search | Kind::InMemory) => {
                let interval = rpo.map_or_else(|| "1h".to_owned(), ToString::to_string);
                ("take regular snapshots, and keep them in another store", "snapshot", interval)
            }
            _ => ("archive the log and take base backups", "pitr", "5min".to_owned()),
        };
        let edits = vec![set(&d.at, "backup.kind", kind), set(&d.at, "backup.interval", interval)];
        finding
            .about(format!("{missing}; accidentally deleted or corrupted data would be lost"))
            .fields(["backup.kind", "system_of_record"])
            .fix(1, action, edits)
            .at_price("test a restore every quarter")
            .set(
                1,
                "state that it is no system of record, if another store can rebuild the data",
                "system_of_record",
                false,
            )
    });
}

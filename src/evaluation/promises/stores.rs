//! The abilities that the products of the stores on the path of a promise lack.

use super::judge::Evidence;

use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Ability;

/// The gap of a store whose named product is not known to have an ability. Nearly all can compare one item before a write.
pub(super) fn lacking(d: &DatasetView<'_>, ability: Ability) -> Option<Evidence> {
    let title = d.stated().product().filter(|product| *product != StoreProduct::Other)?.title();
    match d.ability(ability) {
        Some(false) => Some(Evidence::Gap(phrase!("{title} has no {}", ability.in_prose()))),
        None if ability != Ability::ConditionalWrites => {
            Some(Evidence::Gap(phrase!("the record of {title} lists no {}", ability.in_prose())))
        }
        _ => None,
    }
}

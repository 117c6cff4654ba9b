//! Cost of replicas in several regions.

mod multi_region;

use super::Number;
pub(crate) use multi_region::monthly_price;

/// The heading of these numbers in lists.
const GROUP: &str = "Cost";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&multi_region::NUMBER];

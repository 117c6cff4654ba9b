//! Regions and zones, and the instances and replicas in each.

use super::draft::Draft;
use super::{counts, typed};
use crate::collect::{CollectVec, OptionalList};
use crate::geography;
use crate::model::brief::{Brief, Error, Id, Scheme, Service, Value};
use crate::model::system::facts::region_of;
use crate::text::{count, join};

/// The region of a system whose author has not named one.
pub(super) const UNNAMED: &str = "main";
/// The only zone of a region whose zones are not stated.
pub(super) const WHOLE: &str = "dc";
/// Words beside the name of a region that say how it is used.
const ROLES: [&str; 7] = ["active", "dr", "failover", "passive", "primary", "secondary", "standby"];
const MOST_REGIONS: usize = 12;
const MOST_REPLICAS: usize = 1000;

pub(super) fn regions(brief: &Brief) -> Vec<&'static str> {
    brief.region.keys().map(Id::text).collect_vec()
}

/// As a placement names them.
pub(super) fn zones(brief: &Brief, region: &str) -> Vec<String> {
    brief.region.get(region).iter().flat_map(|own| own.zone.keys()).map(|zone| format!("{region}/{zone}")).collect_vec()
}

pub(super) fn has_zones(brief: &Brief) -> bool {
    brief.region.values().any(|region| region.zone.len() > 1)
}

/// "3 + 3".
pub(super) fn sum(counts: &[usize]) -> String {
    counts.iter().map(usize::to_string).collect_vec().join(" + ")
}

/// The zones of a list with patterns.
fn expanded(brief: &Brief, path: &str) -> Vec<String> {
    let all: Vec<String> = regions(brief).into_iter().flat_map(|region| zones(brief, region)).collect_vec();
    let fits = |pattern: &str, zone: &str| {
        pattern.split('/').zip(zone.split('/')).all(|(own, part)| own == "*" || own == part)
    };
    let stated = brief.get(path);
    let patterns = stated.iter().filter_map(Value::as_array).flatten().filter_map(Value::as_str);
    patterns.flat_map(|pattern| all.iter().filter(move |zone| fits(pattern, zone))).cloned().collect_vec()
}

fn by_region(brief: &Brief, zones: &[String], total: usize) -> Vec<usize> {
    if zones.is_empty() {
        return vec![total];
    }
    let share = |place: usize| (total + zones.len() - 1 - place) / zones.len();
    let of = |region| {
        zones.iter().enumerate().filter(|(_, zone)| region_of(zone) == region).map(|(place, _)| share(place)).sum()
    };
    regions(brief).into_iter().map(of).collect_vec()
}

/// A list of zones without the name of the only region.
pub(super) fn shown_zones(brief: &Brief, path: &str) -> Option<String> {
    let all = expanded(brief, path);
    let short =
        all.iter().map(|zone| zone.split_once('/').filter(|_| brief.region.len() == 1).map_or(&**zone, |(_, own)| own));
    Some(short.collect_vec().join(", ")).filter(|text| !text.is_empty())
}

/// A typed list of zones; a region stands for its first one.
pub(super) fn typed_zones(brief: &Brief, text: &str) -> Result<Vec<String>, Error> {
    let all: Vec<String> = regions(brief).into_iter().flat_map(|region| zones(brief, region)).collect_vec();
    let find = |name: &str| {
        let found = all.iter().find(|zone| **zone == name || zone.split('/').any(|part| part == name));
        found.cloned().ok_or_else(|| Error::unexpected(name, format!("one of the zones {}", join(&all, "and"))))
    };
    text.to_lowercase().split([',', ' ']).filter(|name| !["", "and"].contains(name)).map(find).collect()
}

/// The replicas with data in each region; one number if their places are not stated.
pub(super) fn replicas(brief: &Brief, dataset: Id) -> Option<Vec<usize>> {
    let r = brief.dataset.get(&dataset)?.replication.as_ref()?;
    let zones = expanded(brief, &format!("dataset.{dataset}.replication.placement"));
    let witnesses = r.witnesses.unwrap_or(0);
    let listed = Some(zones.len().saturating_sub(witnesses as usize)).filter(|count| *count > 0);
    // In a consensus group, `n` counts the witnesses too.
    let votes = scheme(brief, dataset).is_some_and(Scheme::is_consensus);
    let with_data = r.n.map(|n| if votes { n.saturating_sub(witnesses).max(1) } else { n });
    let total =
        r.voters.or(with_data).map(|n| n as usize).or((r.scheme == Some(Scheme::None)).then_some(1)).or(listed)?;
    Some(by_region(brief, &zones, total))
}

/// The stated scheme, or else that of the product.
pub(super) fn scheme(brief: &Brief, dataset: Id) -> Option<Scheme> {
    let d = brief.dataset.get(&dataset)?;
    d.replication.as_ref().and_then(|r| r.scheme).or_else(|| d.product?.default_of("replication.scheme")?.parse().ok())
}

/// Replicas take the zones of their region in turn, and each witness the emptiest place.
fn spread(brief: &Brief, dataset: Id, counts: &[usize]) -> Vec<String> {
    let of_region = |(region, count): (&str, &usize)| zones(brief, region).into_iter().cycle().take(*count);
    let mut all: Vec<String> = regions(brief).into_iter().zip(counts).flat_map(of_region).collect_vec();
    for _ in 0..brief.dataset.get(&dataset).and_then(|d| d.replication.as_ref()?.witnesses).unwrap_or(0) {
        let load = |zone: &String| {
            (all.iter().any(|own| region_of(own) == region_of(zone)), all.iter().filter(|own| *own == zone).count())
        };
        let emptiest = regions(brief).into_iter().flat_map(|region| zones(brief, region)).min_by_key(load);
        all.extend(emptiest);
    }
    all
}

/// States the number of replicas in the field that the scheme reads. Their zones stay if the counts do.
pub(super) fn set_replicas(draft: &mut Draft, dataset: Id, counts: &[usize]) -> Result<(), Error> {
    let (at, total) = (format!("dataset.{dataset}.replication"), counts.iter().sum::<usize>());
    if !(1..=MOST_REPLICAS).contains(&total) {
        return Err(Error::unexpected(
            total.to_string(),
            format!("between 1 and {MOST_REPLICAS}; the leader counts too"),
        ));
    }
    let (zones, placement) = (spread(&draft.brief, dataset, counts), format!("{at}.placement"));
    let stays = replicas(&draft.brief, dataset).as_deref() == Some(counts)
        && expanded(&draft.brief, &placement).len() == zones.len();
    if total > 1 && draft.brief.get(&format!("{at}.scheme")).is_some_and(|own| own.as_str() == Some("none")) {
        draft.unset(&format!("{at}.scheme"))?;
    }
    let votes = scheme(&draft.brief, dataset).is_some_and(Scheme::is_consensus);
    draft.set(&format!("{at}.{}", if votes { "voters" } else { "n" }), total as i64)?;
    draft.unset(&format!("{at}.{}", if votes { "n" } else { "voters" }))?;
    let is_placed = !zones.is_empty() && counts.len() == draft.brief.region.len();
    if is_placed && !stays { draft.set(&placement, zones) } else { Ok(()) }
}

/// The instances in each region; one number if their places are not stated.
pub(super) fn instances(brief: &Brief, service: Id) -> Option<Vec<usize>> {
    let own = brief.service.get(&service)?;
    let Some(sites) = &own.sites else {
        return Some(by_region(
            brief,
            &expanded(brief, &format!("service.{service}.placement")),
            own.replicas? as usize,
        ));
    };
    let of = |region| {
        let there = sites.iter().filter(|site| site.place.as_deref().map(region_of) == Some(region));
        there.map(|site| Some(site.replicas? as usize)).sum()
    };
    regions(brief).into_iter().map(of).collect()
}

/// Some instances of a service in the zones of the only region; one number if their zones are not stated.
pub(super) fn by_zone(brief: &Brief, service: Id, total: usize) -> Vec<usize> {
    let used = expanded(brief, &format!("service.{service}.placement"));
    let count = |zone: String| {
        used.iter().position(|own| *own == zone).map_or(0, |place| (total + used.len() - 1 - place) / used.len())
    };
    if used.is_empty() {
        vec![total]
    } else {
        regions(brief).into_iter().flat_map(|region| zones(brief, region)).map(count).collect_vec()
    }
}

pub(super) fn has_standby(brief: &Brief) -> bool {
    brief.service.values().flat_map(|own| own.sites.elements()).any(|site| site.standby == Some(true))
}

pub(super) fn own_services(brief: &Brief) -> Vec<Id> {
    let is_own = |own: &Service| !own.is_external() && own.role.is_none_or(|role| role.word() != "client");
    brief.service.iter().filter(|(_, own)| is_own(own)).map(|(id, _)| *id).collect_vec()
}

/// Places a service in several regions; with `has_standby`, all but the first wait for a failure.
pub(super) fn set_sites(
    draft: &mut Draft,
    service: Id,
    counts: Option<&[usize]>,
    has_standby: bool,
) -> Result<(), Error> {
    let (at, regions) = (format!("service.{service}"), regions(&draft.brief));
    let used = regions.iter().enumerate().map(|(place, region)| (*region, counts.map(|all| all[place])));
    let used: Vec<(&str, Option<usize>)> = used.filter(|(_, count)| *count != Some(0)).collect_vec();
    let is_like_first = |(region, count): &(&str, Option<usize>)| {
        let zones = |region| zones(&draft.brief, region).len();
        count.is_none_or(|count| {
            Some(count) == used[0].1 && zones(region) == zones(used[0].0) && count % zones(region).max(1) == 0
        })
    };
    if used.len() < 2 || !has_standby && used.iter().all(is_like_first) {
        draft.unset(&format!("{at}.sites"))?;
        counts.map_or(Ok(()), |all| draft.set(&format!("{at}.replicas"), all.iter().sum::<usize>() as i64))?;
        return draft
            .set(&format!("{at}.placement"), used.iter().map(|(region, _)| format!("{region}/*")).collect_vec());
    }
    let site = |(region, count): &(&str, Option<usize>)| {
        let mut site = toml::Table::from_iter([("place".to_owned(), format!("{region}/*").into())]);
        site.extend(count.map(|count| ("replicas".to_owned(), (count as i64).into())));
        site.extend((has_standby && *region != used[0].0).then(|| ("standby".to_owned(), true.into())));
        site
    };
    draft.set(&format!("{at}.sites"), used.iter().map(site).collect_vec())?;
    ["replicas", "placement"].iter().try_for_each(|field| draft.unset(&format!("{at}.{field}")))
}

/// Takes names or their number. Other names in the same places are renames.
pub(super) fn set_regions(draft: &mut Draft, text: &str) -> Result<(), Error> {
    let now = regions(&draft.brief);
    let wanted = match region_count(text)? {
        Some(1) if now.is_empty() => vec![UNNAMED.to_owned()],
        Some(count) => {
            let name =
                |place: usize| now.get(place).map_or_else(|| format!("region-{}", place + 1), |own| (*own).to_owned());
            (0..count.min(MOST_REGIONS + 1)).map(name).collect_vec()
        }
        None => region_names(text)?,
    };
    if !(1..=MOST_REGIONS).contains(&wanted.len()) {
        return Err(Error::unexpected(text, format!("1 to {MOST_REGIONS} regions")));
    }
    let mut new = wanted.iter().filter(|name| !now.contains(&name.as_str()));
    for gone in now.iter().filter(|name| !wanted.iter().any(|own| own == *name)) {
        match new.next() {
            Some(name) => draft.rename(&format!("region.{gone}"), name)?,
            None => remove_region(draft, gone)?,
        }
    }
    let like_first: Vec<Id> =
        draft.brief.region.values().take(1).flat_map(|first| first.zone.keys()).copied().collect_vec();
    for name in new {
        draft.create(&format!("region.{name}"))?;
        like_first.iter().try_for_each(|zone| draft.create(&format!("region.{name}.zone.{zone}")))?;
    }
    let bare: Vec<&str> = regions(&draft.brief)
        .into_iter()
        .filter(|region| wanted.len() > 1 && zones(&draft.brief, region).is_empty())
        .collect_vec();
    bare.into_iter().try_for_each(|region| draft.create(&format!("region.{region}.zone.{WHOLE}")))
}

/// `None` for a text that begins with a name.
fn region_count(text: &str) -> Result<Option<usize>, Error> {
    let mut words = typed::Words::new(text, "the number of regions, or only their names");
    match typed::count("region", words.clone()) {
        Ok((count, _)) => Ok(Some(count)),
        Err(why) if words.take_number().is_some() || words.take("single, multi, multiple, several") => Err(why),
        Err(_) => Ok(None),
    }
}

/// Spaces part the names that a provider has given, and join the words of any other.
fn region_names(text: &str) -> Result<Vec<String>, Error> {
    let mut parted = String::new();
    for piece in text.split([',', ';', '\n', '+', '&', '/']) {
        let words = piece.split_whitespace().filter(|word| !word.eq_ignore_ascii_case("and")).collect_vec();
        for word in &words {
            let word = word.trim_matches(['(', ')']).to_lowercase();
            if let Some(region) = region_of_zone(&word) {
                return Err(Error::malformed(
                    word.clone(),
                    format!("a zone of {region}; the next row asks for the zones"),
                ));
            }
            if words.len() > 1 && ROLES.contains(&word.as_str()) {
                return Err(typed::not_understood(&word, "only the names; the row Traffic asks for their roles"));
            }
        }
        if is_state_or_country(piece.trim(), &parted) {
            return Err(typed::not_understood(piece.trim(), "one name for each region, without its state or country"));
        }
        // `East US 2` is one name.
        let has_cloud_region = words.iter().any(|word| word.contains('-') && geography::region(word).is_some());
        if !has_cloud_region {
            parted.push_str(piece);
        } else if let Some(other) = words.iter().find(|word| geography::region(word).is_none()) {
            return Err(typed::not_understood(other.trim_matches(['(', ')']), "only the names, with commas"));
        } else {
            parted.push_str(&words.join(","));
        }
        parted.push(',');
    }
    typed::names(&parted)
}

/// The second half of "Ashburn, VA" or "Frankfurt, DE".
fn is_state_or_country(name: &str, earlier: &str) -> bool {
    let previous = earlier.trim_end_matches(',').rsplit(',').next().unwrap_or_default().trim();
    let is_code = name.len() == 2 && name.bytes().all(|letter| letter.is_ascii_uppercase());
    // "Europe, US" and "Europe, UK" are two regions.
    is_code && !matches!(name, "EU" | "US" | "UK") && previous.contains(char::is_lowercase)
}

/// The region of `us-east-1a` or `europe-west4-b`.
fn region_of_zone(name: &str) -> Option<&str> {
    let region = name.strip_suffix(|c: char| c.is_ascii_lowercase())?.trim_end_matches('-');
    (region.ends_with(|c: char| c.is_ascii_digit()) && geography::region(region).is_some()).then_some(region)
}

fn remove_region(draft: &mut Draft, region: &str) -> Result<(), Error> {
    let brief = draft.brief.clone();
    let place = brief.region.get_index_of(region).unwrap_or_default();
    let is_there = |counts: Option<Vec<usize>>| counts.is_some_and(|all| all.len() > 1 && all[place] > 0);
    let stores = brief.dataset.keys().filter(|id| is_there(replicas(&brief, **id)));
    if let Some(part) = stores.chain(brief.service.keys().filter(|id| is_there(instances(&brief, **id)))).next() {
        return Err(Error::malformed(
            region,
            format!("{part} still runs there; enter 0 for that region on its card first"),
        ));
    }
    let lists = brief.service.keys().map(|id| format!("service.{id}.sites")).chain(["topology.rtt".to_owned()]);
    for path in lists {
        let Some(Value::Array(mut rows)) = brief.get(&path) else { continue };
        rows.retain(|row| !row.to_string().contains(&format!("\"{region}/")));
        if rows.is_empty() { draft.unset(&path) } else { draft.set(&path, rows) }?;
    }
    draft.unset(&format!("region.{region}"))
}

/// Gives each region so many zones, and spreads the replicas over them that were spread over the former ones.
pub(super) fn set_zones(draft: &mut Draft, text: &str) -> Result<(), Error> {
    let before = draft.brief.clone();
    let wanted = counts::by_region(&before, "region.any.zone", text)?;
    if wanted.iter().any(|count| !(1..=26).contains(count)) {
        return Err(Error::unexpected(text, "1 to 26 zones"));
    }
    let names = if before.region.is_empty() { vec![UNNAMED] } else { regions(&before) };
    for (region, wanted) in names.iter().zip(wanted) {
        if zones(&before, region) == [format!("{region}/{WHOLE}")] {
            draft.rename(&format!("region.{region}.zone.{WHOLE}"), "a")?;
        }
        for letter in 'a'..='z' {
            if zones(&draft.brief, region).len() < wanted {
                draft.create(&format!("region.{region}.zone.{letter}"))?;
            }
        }
        for zone in zones(&draft.brief, region).into_iter().skip(wanted) {
            draft.unset(&format!("region.{}", zone.replace('/', ".zone.")))?;
        }
    }
    let mut moved = Vec::new();
    for id in before.dataset.keys() {
        let path = format!("dataset.{id}.replication.placement");
        let Some(counts) = replicas(&before, *id).filter(|counts| counts.len() == names.len()) else { continue };
        let (old, new) = (expanded(&before, &path), spread(&draft.brief, *id, &counts));
        if old != new && (old == spread(&before, *id, &counts) || expanded(&draft.brief, &path).len() < old.len()) {
            draft.set(&path, new)?;
            moved.push(id);
        }
    }
    let remark =
        || format!("The replicas of {} now use these zones: {}.", count(moved.len(), "store"), join(&moved, "and"));
    draft.remarks.extend((!moved.is_empty()).then(remark));
    own_services(&before).into_iter().try_for_each(|service| place_in_only_region(draft, service))
}

/// The row of the zones says that the services are spread over them.
pub(super) fn place_in_only_region(draft: &mut Draft, service: Id) -> Result<(), Error> {
    if crate::model::system::stack::is_managed(&draft.brief, service) {
        return Ok(());
    }
    match regions(&draft.brief)[..] {
        [only] if !zones(&draft.brief, only).is_empty() && !draft.brief.has(&format!("service.{service}.sites")) => {
            draft.fill(&format!("service.{service}.placement"), vec![format!("{only}/*")])
        }
        _ => Ok(()),
    }
}

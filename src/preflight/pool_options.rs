//! The `parameters` of a pool. Rook passes each to `ceph osd pool set`, and only logs an error.

use super::Reason;
use super::alone::pools;
use super::fields::is_open;
use super::files::Manifest;
use crate::check::Severity;
use crate::say;

/// Of Ceph 18 to 20, by `src/mon/MonCommands.h`.
const OPTIONS: &str = "size min_size pg_num pgp_num pgp_num_actual pg_num_actual crush_rule hashpspool nodelete nopgchange \
    nosizechange write_fadvise_dontneed noscrub nodeep-scrub hit_set_type hit_set_period hit_set_count hit_set_fpp \
    use_gmt_hitset target_max_bytes target_max_objects cache_target_dirty_ratio cache_target_dirty_high_ratio \
    cache_target_full_ratio cache_min_flush_age cache_min_evict_age min_read_recency_for_promote \
    min_write_recency_for_promote fast_read hit_set_grade_decay_rate hit_set_search_last_n scrub_min_interval \
    scrub_max_interval deep_scrub_interval recovery_priority recovery_op_priority scrub_priority compression_mode \
    compression_algorithm compression_required_ratio compression_max_blob_size compression_min_blob_size csum_type \
    csum_min_block csum_max_block allow_ec_overwrites allow_ec_optimizations fingerprint_algorithm pg_autoscale_mode \
    pg_autoscale_bias pg_num_min pg_num_max target_size_bytes target_size_ratio dedup_tier dedup_chunk_algorithm \
    dedup_cdc_chunk_size eio bulk read_ratio pct_update_delay";

pub(super) fn faults(manifest: &Manifest) -> Vec<Reason> {
    let pointers = pools(manifest).into_iter().flat_map(|pool| manifest.matching(&format!("{pool}/parameters/*")));
    pointers.filter_map(|it| fault(manifest, &it)).collect()
}

/// A name that is like no option may be of a newer Ceph.
fn fault(manifest: &Manifest, pointer: &str) -> Option<Reason> {
    let name =
        pointer.rsplit('/').next().filter(|it| !is_open(it) && OPTIONS.split_whitespace().all(|own| own != *it))?;
    let plain = |name: &str| name.replace(['_', '-'], "").to_lowercase();
    // Two letters turn max into min.
    let is_meant = |it: &&str| strsim::damerau_levenshtein(&plain(name), &plain(it)) <= 1;
    let at = |summary| Reason::at(manifest, pointer, summary);
    Some(match OPTIONS.split_whitespace().filter(is_meant).min_by_key(|it| strsim::levenshtein(name, it)) {
        Some(meant) => at(say!("a pool has no option {}, and Rook only logs the error: did you mean {}?", name, meant)),
        None => Reason { severity: Severity::Info, ..at(say!("Ceph 18 to 20 have no pool option {}", name)) },
    })
}

use serde_json::{Value, from_value, json};

use super::forecast::{Forecast, Layout};
use crate::action::Movement;
use crate::objects::ceph::{CrushRule, OsdDf, OsdTree, Pool};

const LIMIT: f64 = 0.85;

/// The host, device class, size in TiB and use of an OSD. Its weight is its size.
type Osd = (i64, &'static str, f64, f64);

struct Cluster {
    tree: OsdTree,
    usage: OsdDf,
    pools: Vec<Pool>,
    rules: Vec<CrushRule>,
}

impl Cluster {
    /// With one pool.
    fn new(osds: &[Osd], size: usize, [take, op, domain]: [&str; 3]) -> Self {
        let hosts = 0..=osds.iter().map(|it| it.0).max().unwrap();
        let on = |host| Vec::from_iter((0..).zip(osds).filter(|(_, it)| it.0 == host).map(|(id, _)| id));
        let root = json!({"id": -99, "name": "default", "type": "root", "children": Vec::from_iter(hosts.clone().map(|it| -1 - it))});
        let hosts =
            hosts.map(|it| json!({"id": -1 - it, "name": format!("h{it}"), "type": "host", "children": on(it)}));
        let osds = (0..).zip(osds).map(|(id, (_, class, tib, used)): (i64, _)| {
            json!({"id": id, "name": format!("osd.{id}"), "type": "osd", "status": "up", "device_class": class, "reweight": 1,
                "crush_weight": tib, "kb": tib * 1_073_741_824.0, "utilization": 100.0 * used})
        });
        let all: Value = json!({"nodes": Vec::from_iter(osds.chain(hosts).chain([root]))});
        let steps = json!([{"op": "take", "item_name": take}, {"op": op, "type": domain}, {"op": "emit"}]);
        Self {
            tree: from_value(all.clone()).unwrap(),
            usage: from_value(all).unwrap(),
            pools: vec![from_value(json!({"pool_name": "p", "size": size})).unwrap()],
            rules: vec![from_value(json!({"steps": steps})).unwrap()],
        }
    }

    fn replicated(osds: &[Osd]) -> Self {
        Self::new(osds, 3, ["default", "chooseleaf_firstn", "host"])
    }

    fn layout(&self) -> Layout<'_> {
        let Self { tree, usage, pools, rules } = self;
        Layout { tree, pools, rules, usage: Some(usage), pool_bytes: None, limit: LIMIT, is_settled: true }
    }

    fn after(&self, movement: Movement) -> String {
        let forecast = self.layout().forecast(&[movement]);
        forecast.obstacle().map_or_else(|| format!("{forecast:?}"), |it| it.english())
    }
}

fn even(hosts: i64, each: usize, used: f64) -> Vec<Osd> {
    (0..hosts).flat_map(|host| vec![(host, "ssd", 1.0, used); each]).collect()
}

fn out(osd: impl ToString) -> Movement {
    Movement::Reweight { osd: osd.to_string(), weight: "0".into() }
}

#[test]
fn data_stays_on_its_host_if_no_host_is_spare() {
    let after = |hosts, used| Cluster::replicated(&even(hosts, 2, used)).after(out(0));
    assert_eq!(after(3, 0.6), "osd.1 would be 120 % full, so first add capacity to host h0, or delete data");
    assert_eq!([after(3, 0.4), after(8, 0.6)], ["Fits", "Fits"]);
}

#[test]
fn no_weight_moves_data_off_the_only_osd_of_a_needed_host() {
    let cluster = Cluster::replicated(&[(0, "ssd", 0.1, 0.96), (1, "ssd", 1.0, 0.096), (2, "ssd", 1.0, 0.096)]);
    for movement in [Movement::CrushWeight { osd: "0".into(), weight: "0.01".into() }, out(0)] {
        assert!(cluster.after(movement).starts_with("host h0 must hold a replica of pool p"));
    }
    assert_eq!(cluster.layout().full_domain(0).unwrap().to_string(), "host h0");
    assert_eq!(cluster.after(Movement::Remove("0".into())), "Fits");
    assert_eq!(Cluster::replicated(&even(4, 1, 0.96)).layout().full_domain(0), None);
}

#[test]
fn osds_of_another_class_take_nothing() {
    let osds = [even(4, 1, 0.7), Vec::from_iter((0..4).map(|host| (host, "hdd", 20.0, 0.0)))].concat();
    let cluster = Cluster::new(&osds, 3, ["default~ssd", "chooseleaf_firstn", "host"]);
    assert!(cluster.after(out(0)).contains("93 % full"));
    assert_eq!(cluster.after(out(4)), "Fits");
}

#[test]
fn shards_of_an_osd_that_is_out_stay_on_its_host() {
    let cluster = Cluster::new(&even(8, 2, 0.5), 6, ["default", "chooseleaf_indep", "host"]);
    assert!(cluster.after(out(0)).starts_with("osd.1 would be 100 % full"));
}

#[test]
fn another_replica_needs_its_space() {
    let after = |used| {
        let cluster = Cluster::new(&even(4, 1, used), 2, ["default", "chooseleaf_firstn", "host"]);
        cluster.after(Movement::PoolSize { pool: "p".into(), size: "3".into() })
    };
    assert!(after(0.6).contains("90 % full") && after(0.5) == "Fits");
}

#[test]
fn only_osd_of_a_needed_host_may_come_in_up_to_the_backfillfull_ratio() {
    let after = |used| {
        let mut cluster = Cluster::replicated(&even(3, 1, used));
        cluster.tree.nodes[0].reweight = 0.0;
        cluster.usage.nodes[0].kb = 0.0;
        cluster.after(Movement::Reweight { osd: "0".into(), weight: "1".into() })
    };
    assert!(after(0.88) == "Fits" && after(0.92).contains("92 % full"));
}

#[test]
fn missing_input_never_fits() {
    let mut cluster = Cluster::replicated(&even(4, 2, 0.1));
    assert_eq!([cluster.after(out("<id>")), cluster.after(Movement::Unpredictable)], ["Unknown", "Unknown"]);
    assert_eq!(Layout { usage: None, ..cluster.layout() }.forecast(&[out(0)]), Forecast::Unknown);
    cluster.usage.nodes[1].kb = 0.0;
    assert_eq!(cluster.after(out(0)), "Unknown");
    let msr = Cluster::new(&even(4, 2, 0.1), 3, ["default", "choosemsr", "host"]);
    assert_eq!(msr.after(out(0)), "Unknown");
}

/// SplitMix64.
struct Random(u64);

impl Random {
    /// From 0 to 1.
    fn next(&mut self) -> f64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) >> 11) as f64 / (1u64 << 53) as f64
    }

    fn below(&mut self, end: usize) -> usize {
        (self.next() * end as f64) as usize
    }
}

/// The part of the PGs that each OSD gets, if each replica is drawn by weight until it is on a new host, as CRUSH does.
fn simulated(osds: &[Osd], weights: &[f64], size: usize, random: &mut Random) -> Vec<f64> {
    const PGS: usize = 4000;
    let (mut parts, total) = (vec![0.0; osds.len()], weights.iter().sum::<f64>());
    for _ in 0..PGS {
        let mut hosts = Vec::new();
        while hosts.len() < size {
            let mut left = random.next() * total;
            let drawn = weights.iter().position(|weight| {
                left -= weight;
                left < 0.0
            });
            if let Some(osd) = drawn.filter(|it| !hosts.contains(&osds[*it].0)) {
                hosts.push(osds[osd].0);
                parts[osd] += 1.0 / PGS as f64;
            }
        }
    }
    parts
}

#[test]
fn forecast_agrees_with_a_simulation_of_crush() {
    let (mut fitting, mut refused) = (0, 0);
    for seed in 0..150 {
        let random = &mut Random(seed);
        let size = 2 + random.below(2);
        let mut osds = Vec::new();
        for host in 0..(size + random.below(4)) as i64 {
            (0..2 + random.below(2)).for_each(|_| osds.push((host, "ssd", [1.0, 2.0][random.below(2)], 0.0)));
        }
        let mut weights = Vec::from_iter(osds.iter().map(|it| it.2));
        let uses =
            |parts: Vec<f64>, osds: &[Osd]| Vec::from_iter(parts.iter().zip(osds).map(|(part, osd)| part / osd.2));
        let before = uses(simulated(&osds, &weights, size, random), &osds);
        let data = (0.3 + 0.5 * random.next()) / before.iter().copied().fold(0.0, f64::max);
        osds.iter_mut().zip(&before).for_each(|(osd, used)| osd.3 = used * data);

        let osd = random.below(osds.len());
        weights[osd] *= [0.0, 0.0, 0.5, 2.0][random.below(4)];
        let movement = Movement::CrushWeight { osd: osd.to_string(), weight: weights[osd].to_string() };
        let fullest = data * uses(simulated(&osds, &weights, size, random), &osds).into_iter().fold(0.0, f64::max);
        match Cluster::new(&osds, size, ["default", "chooseleaf_firstn", "host"]).layout().forecast(&[movement]) {
            Forecast::Fits => {
                assert!(fullest < super::BACKFILLFULL, "seed {seed}: {fullest}");
                fitting += 1;
            }
            Forecast::Overfills { used, .. } => {
                assert!((used / fullest - 1.0).abs() < 0.15, "seed {seed}: {used}, not {fullest}");
                refused += 1;
            }
            other => panic!("seed {seed}: {other:?}"),
        }
    }
    assert!(fitting > 50 && refused > 15, "{fitting} {refused}");
}

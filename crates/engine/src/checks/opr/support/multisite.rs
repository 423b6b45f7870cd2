//! Dependencies of a multisite object store: its zone, the zone group, and the realm.

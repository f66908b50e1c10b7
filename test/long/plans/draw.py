"""Random clusters and changes. Every id starts with a prefix, so that no cluster inherits another's history."""
from random import Random

NODES = ["node1", "node2", "node3"]
GROUPS = "abc"
FENCE_DEVICE = "primitive power stonith:fence_lab\n"


def primitive(name: str) -> str:
    return f"primitive @{name} ocf:test:Service op monitor interval=60s"


def draw_cluster(random: Random, prefix: str) -> str:
    """A database with its address, a cloned store, and groups that depend on them."""
    lines = [
        f"rsc_defaults resource-stickiness={random.choice([1, 100, 100, 1000])}",
        primitive("db") + " op monitor interval=59s role=Promoted",
        primitive("dbip"),
        primitive("store"),
        "clone @dbs @db meta promotable=true interleave=true",
        "clone @stores @store meta interleave=true",
        "colocation @ip-with-db inf: @dbip @dbs:Promoted",
        "order @db-then-ip Mandatory: @dbs:promote @dbip:start",
    ]
    if random.random() < 0.3:
        lines.append("order @store-then-db Mandatory: @stores @dbs")
    for group in GROUPS:
        members = [f"{group}{number}" for number in range(random.randint(2, 3))]
        lines += map(primitive, members)
        lines.append(f"group @{group} " + " ".join(f"@{name}" for name in members))
        if random.random() < 0.6:
            lines.append(f"location @{group}-home @{group} 50: {random.choice(NODES)}")
        if random.random() < 0.5:
            lines.append(f"order @{group}-after-db Mandatory: @dbip @{group}")
        if random.random() < 0.4:
            lines.append(f"order @{group}-after-store Mandatory: @stores @{group}")
            lines.append(f"colocation @{group}-with-store inf: @{group} @stores")
    return FENCE_DEVICE + "\n".join(lines).replace("@", prefix) + "\n"


def draw_commands(random: Random, prefix: str, active: set[str]) -> list[str]:
    """A change and, if it is temporary, the command that reverts it. `fail` stands for a failed monitor."""
    resource = random.choice(sorted(active) or [f"{prefix}a0"])
    node = random.choice(NODES)
    service = prefix + random.choice([*GROUPS, "dbs", "stores"])
    group = prefix + random.choice(GROUPS)
    return random.choice([
        [f"node standby {node}", f"node online {node}"],
        [f"resource stop {service}", f"resource start {service}"],
        [f"resource move {group} {node}", f"resource clear {group}"],
        [f"resource move {prefix}dbs {node}", f"resource clear {prefix}dbs"],
        [f"resource ban {service} {node}", f"resource clear {service}"],
        [f"configure set {resource}.params.port {random.randint(1, 9999)}"],
        [f"configure location {prefix}l{random.randint(1, 9999)} {group} 500: {node}"],
        [f"configure rename {resource} {resource}x"],
        [f"-F configure delete {resource}"],
        [f"resource refresh {random.choice([service, resource])}"],
        [f"fail {resource}", f"resource cleanup {resource}"],
        [f"configure set {resource}.meta.migration-threshold 1", f"fail {resource}", f"resource cleanup {resource}"],
    ])

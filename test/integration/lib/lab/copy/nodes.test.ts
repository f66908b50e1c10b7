/** `crm test --lab`: the events of nodes and of the network. */
import t from 'tap';
import { checkVerdicts } from './bench.js';

const PAIR = 'node 1: n1\nnode 2: n2\nprimitive a ocf:acme:app\nlocation home a 10: n1\n';

t.test('the fencing delay decides a split, after a level that fails', (t) =>
  checkVerdicts(
    t,
    `${PAIR}primitive dump stonith:fence_kdump params pcmk_reboot_retries=1
primitive power stonith:fence_acme params pcmk_delay_base=n2:60
fencing_topology dump power\n`,
    `split n1 from n2
    expect n1 fenced
    expect one node fenced
    expect a started on n2
    expect no resource active twice
    heal
    return n1
    expect a started on n1
    shutdown n1
    expect a started on n2`,
  ),
);

t.test('a device that only reports success lets a resource run twice', (t) =>
  checkVerdicts(
    t,
    `${PAIR}primitive guess stonith:fence_heuristics_ping\n`,
    `isolate n1
    expect no node fenced
    expect a started instances 2
    # false
    expect a not active twice`,
  ),
);

t.test('a quorum device keeps one side running', (t) =>
  checkVerdicts(
    t,
    `${PAIR}primitive power stonith:fence_acme\n`,
    `quorum device
    isolate n2
    expect n2 fenced
    expect a not restarted
    fail quorum device
    expect a stopped`,
  ),
);

t.test('`each node` includes a node with capitals in its name', (t) =>
  checkVerdicts(
    t,
    'node 1: N1\nprimitive a ocf:acme:app\nproperty stonith-enabled=false\n',
    `standby each node
    # false
    expect a started`,
  ),
);

t.test('a restart is expected on every named node, and a cleanup covers the group', (t) =>
  checkVerdicts(
    t,
    `${PAIR}primitive b ocf:acme:app op monitor interval=10s meta migration-threshold=1
primitive c ocf:acme:app\ngroup g b c\nclone gs g\nproperty stonith-enabled=false\n`,
    `fail monitor of b on n1
    cleanup c
    expect b restarted on n1
    # false
    expect b restarted on all nodes`,
  ),
);

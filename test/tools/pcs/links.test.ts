/** `pcs cluster link` on a corosync.conf file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { pcs } from '../../harness/pcs.js';

const file = join(t.testdir({}), 'corosync.conf');
const BEFORE = `totem {
    transport: knet

    interface {
        knet_link_priority: 5
        linknumber: 1
    }
}

nodelist {
    node {
        name: n1
        nodeid: 1
        ring0_addr: 10.0.0.1
        ring1_addr: 10.0.1.1
    }

    node {
        name: n2
        nodeid: 2
        ring0_addr: 10.0.0.2
        ring1_addr: 10.0.1.2
    }
}
`;
t.beforeEach(() => writeFileSync(file, BEFORE));

/** The expected error, or the resulting link settings. */
const CASES: Readonly<Record<string, { readonly refused: string } | readonly string[]>> = {
  'add n1=10.0.2.1 n2=10.0.2.2 options link_priority=7': [
    'knet_link_priority: 5',
    'linknumber: 1',
    'knet_link_priority: 7',
    'linknumber: 2',
    'ring0_addr: 10.0.0.1',
    'ring1_addr: 10.0.1.1',
    'ring2_addr: 10.0.2.1',
    'ring0_addr: 10.0.0.2',
    'ring1_addr: 10.0.1.2',
    'ring2_addr: 10.0.2.2',
  ],
  'add n1=10.0.2.1': { refused: "1 address must be specified for a node, 0 addresses specified for node 'n2'" },
  'add n1=10.0.2.1 n2=10.0.0.1': {
    refused: "Node address '10.0.0.1' is already used by existing nodes; please, use other address",
  },
  'add n1=10.0.2.1 n2=fe80::1': {
    refused: 'Using both IPv4 and IPv6 on one link is not allowed; please, use either IPv4 or IPv6',
  },
  'add n1=10.0.2.1 n2=10.0.2.2 options linknumber=1': { refused: "Cannot add link '1', it already exists" },
  'remove 1': ['ring0_addr: 10.0.0.1', 'ring0_addr: 10.0.0.2'],
  'delete 0 1': {
    refused: 'Cannot remove 2 links, there would be 0 links defined which is less than allowed number of 1 link',
  },
  'remove 3': { refused: "Cannot remove non-existent link '3', existing links: '0', '1'" },
  'update 1 n2=10.0.1.1': {
    refused: "Node address '10.0.1.1' is already used by existing nodes; please, use other address",
  },
  'update 1 n2=10.0.1.3 options link_priority=': [
    'ring0_addr: 10.0.0.1',
    'ring1_addr: 10.0.1.1',
    'ring0_addr: 10.0.0.2',
    'ring1_addr: 10.0.1.3',
  ],
  'update 0 options ping_interval=300': {
    refused: "If link option 'ping_interval' is specified, link option 'ping_timeout' must be specified as well",
  },
};

for (const [line, expected] of Object.entries(CASES)) {
  t.test(`pcs cluster link ${line}`, async (t) => {
    const { code, stderr } = await pcs(['cluster', 'link', ...line.split(' '), '--corosync_conf', file]);
    const after = readFileSync(file, 'utf8');
    if ('refused' in expected) {
      t.equal(code, 1);
      t.ok(stderr.startsWith(`Error: ${expected.refused}\n`), stderr);
      t.equal(after, BEFORE);
    } else {
      t.equal(code, 0, stderr);
      t.same(after.match(/(ring\d_addr|knet_\w+|linknumber): .*/g), expected);
    }
  });
}

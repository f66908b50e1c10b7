import t from 'tap';
import type { CibError } from '../../../cib/result/error.js';
import { readConfiguration, withResolvedNames } from '../../../daemon/membership/configuration.js';
import { parseDocument } from '../../../lib/corosync/document.js';
import { checkOptions } from '../../../lib/corosync/options.js';

const HOST = { name: 'two.example.org', addresses: ['192.0.2.2'] };

function read(text: string, host: Parameters<typeof readConfiguration>[2] = HOST) {
  const document = parseDocument(text, 'corosync.conf');
  checkOptions(document, 'corosync.conf');
  return readConfiguration(document, 'corosync.conf', host);
}

/** The error message for an invalid configuration. */
function mistake(...given: Parameters<typeof read>): string | undefined {
  try {
    read(...given);
    return undefined;
  } catch (error) {
    return (error as CibError).located;
  }
}

const NODES = `nodelist {
  node {
    ring0_addr: 192.0.2.1
    name: one
  }
  node {
    ring0_addr: 192.0.2.2
    name: two
    quorum_votes: 2
  }
}
`;

t.test('defaults are those of Corosync', async (t) => {
  const { self, engine } = read(`totem {\n  version: 2\n}\n${NODES}`);
  t.match(self, { id: 2, name: 'two', port: 5405, votes: 2 });
  t.match(engine.totem, { token: 3000, consensus: 3600, tokenRetransmit: 714, hold: 561, join: 50, merge: 200 });
  t.match(engine.quorum, { expectedVotes: 3, twoNode: false, waitForAll: false });
});

t.test('explicit and derived settings', async (t) => {
  const node = (id: number) => `node {\n ring0_addr: 127.0.0.1\n ring0_port: ${6000 + id}\n nodeid: ${id}\n}\n`;
  const text = `totem {\n token: 1000\n}\nnodelist {\n${[1, 2, 3].map(node).join('')}}\nquorum {\n two_node: 1\n}`;
  const { self, engine } = read(text, { ...HOST, node: '3' });
  t.match(self, { id: 3, port: 6003 });
  t.match(engine.totem, { token: 1650, consensus: 1980 }, 'the third node costs 650 ms');
  t.match(engine.quorum, { twoNode: true, waitForAll: true });
  const same = read(text.replace('token: 1000', 'token: 1000\n token_coefficient: 0'), { ...HOST, node: '3' });
  t.match(same.engine.totem, { token: 1000 });
});

t.test('errors are reported with their line', async (t) => {
  const quorum = (lines: string) => `${NODES}quorum {\n${lines}\n}`;
  const mistakes: readonly (readonly [string, string])[] = [
    ['totem {\n version: 3\n}', "corosync.conf:2: totem.version: must be 2 (got '3')"],
    ['totem {\n\n token: soon\n}', "corosync.conf:3: totem.token: must be a number from 0 to 4294967295 (got 'soon')"],
    [`totem {\n token: 10\n}\n${NODES}`, 'corosync.conf:2: totem.token: 10 ms is less than 30 ms'],
    ['totem {\n', 'corosync.conf:1: section totem is not closed'],
    ['totem {\n}', 'corosync.conf: nodelist: no nodes defined'],
    ['nodelist {\n node {\n  name: x\n }\n}', 'corosync.conf:2: nodelist.node: ring0_addr is missing'],
    [
      NODES.replace('192.0.2.2', '192.0.2.1'),
      'corosync.conf:6: nodelist.node: two has the same node ID or address as one',
    ],
    [
      NODES.replace('name: one', 'ring1_addr: 198.51.100.1'),
      'corosync.conf:2: nodelist.node: the embedded engine supports one link; use Corosync for multiple links',
    ],
    [quorum(' two_node: yes'), "corosync.conf:13: quorum.two_node: must be a number from 0 to 1 (got 'yes')"],
    [
      quorum(' two_node: 1\n auto_tie_breaker: 1'),
      'corosync.conf:12: quorum: two_node cannot be combined with auto_tie_breaker',
    ],
  ];
  for (const [text, located] of mistakes) t.equal(mistake(text), located);
  const elsewhere = { name: 'elsewhere', addresses: [] };
  t.equal(mistake(NODES, elsewhere), 'corosync.conf:1: local node elsewhere not found in the nodelist');
});

t.test('a node finds itself by a name that resolves to one of its addresses', async (t) => {
  const text = 'nodelist {\n node {\n ring0_addr: a-private\n }\n node {\n ring0_addr: b-private\n }\n}';
  const resolve = (name: string) =>
    name === 'b-private' ? Promise.resolve(HOST.addresses) : Promise.reject(new Error('ENOTFOUND'));
  const host = await withResolvedNames(parseDocument(text, 'corosync.conf'), 'corosync.conf', HOST, resolve);
  t.match(read(text, host).self, { id: 2, name: 'b-private' });
  t.match(read(NODES, { name: 'ONE', addresses: [] }).self, { name: 'one' }, 'or by its host name in any case');
});

import t from 'tap';
import { parseDocument } from '../../lib/corosync/document.js';
import { awaitQuorumCall, quorumCaller } from '../../lib/hosts/corosync/quorum-call.js';
import { inNamespace } from '../harness/namespace.js';

const configuration = (links: readonly (readonly [string, string])[]): string => {
  const node = (at: number) =>
    `node {\nnodeid: ${at + 1}\n${links.map((link, number) => `ring${number}_addr: ${link[at]}\n`).join('')}}\n`;
  return `totem {\ninterface {\nlinknumber: 0\nmcastport: 6405\n}\n}\nnodelist {\n${node(0)}${node(1)}}\n`;
};

if (inNamespace([]))
  for (const [name, links, caller] of [
    ['IPv4', [['127.0.0.1', '127.0.0.2']], '127.0.0.1'],
    ['an address that is not the first of its interface', [['127.0.0.3', '127.0.0.2']], '127.0.0.3'],
    ['IPv6', [['::1', '::1']], '::1'],
    [
      'a second link',
      [
        ['192.0.2.1', '192.0.2.2'],
        ['127.0.0.1', '127.0.0.2'],
      ],
      '127.0.0.1',
    ],
  ] as const)
    t.test(`a held node hears the call over ${name}`, async (t) => {
      const text = configuration(links);
      const env = { COROSYNC_MAIN_CONFIG_FILE: `${t.testdir({ 'corosync.conf': text })}/corosync.conf` };
      const call = quorumCaller(env, () => {});
      const calling = setInterval(() => void call(1, [2]), 50);
      t.equal(await awaitQuorumCall(parseDocument(text)).finally(() => clearInterval(calling)), caller);
    });

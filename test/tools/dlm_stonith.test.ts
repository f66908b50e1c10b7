import t from 'tap';
import type { Fencer, FencingAction } from '../../lib/clients/fencer/fencer.js';
import { dlmStonith } from '../../tools/dlm_stonith.js';
import { CibFile } from '../harness/cib-file.js';

const cib = new CibFile({ nodes: '<node id="2" uname="n2"/>' });
t.teardown(() => cib.remove());

const env = { METRONOME_ENGINE: 'alone', METRONOME_NODE: 'n1' };
const done = { id: 'a', target: 'n2', action: 'reboot', origin: 'n1', client: 'c' } as const;
const HISTORY: FencingAction[] = [
  { ...done, state: 'failed', completedAt: 9_000_000 },
  { ...done, state: 'success', completedAt: 5_000_000 },
];

t.test('a node is fenced unless it was fenced after its failure', async (t) => {
  const rows: [told: string, ends: 'success' | 'failed', code: number, fenced: string[]][] = [
    ['node=2\nfail_time=4000\n', 'failed', 0, []],
    ['node=2\nfail_time=5001\n', 'success', 0, ['n2']],
    ['node=2\n', 'success', 0, ['n2']],
    ['node=2\nfail_time=6000\n', 'failed', 1, ['n2']],
    // This node is only in the Corosync configuration.
    ['node=1\n', 'success', 0, ['n1']],
    ['node=3\nfail_time=6000\n', 'success', 105, []],
    ['', 'success', 64, []],
  ];
  for (const [stdin, state, code, expected] of rows) {
    const fenced: string[] = [];
    const fencer = {
      history: async () => HISTORY,
      fence: async ({ target }: { target: string }) => {
        fenced.push(target);
        return { ...done, state };
      },
      close() {},
    } as unknown as Fencer;
    t.equal((await cib.run(dlmStonith, '', { stdin, fencer, env })).code, code, stdin);
    t.same(fenced, expected);
  }
});

import t from 'tap';
import type { ResourceAction } from '../../../../daemon/clients/executor/executor.js';
import type { Candidate } from '../../../../daemon/controller/election/election.js';
import { Interlock } from '../../../../daemon/controller/interlock/interlock.js';

const [SELF, OLD] = [{ node: 1, testimonies: [] }, { node: 2 }] as unknown as [Candidate, Candidate];

t.test('it is silent beside an older build, and knows what has started meanwhile once that has left', async (t) => {
  const done: string[] = [];
  const interlock = new Interlock({
    now: () => 0,
    self: { node: '1' },
    registry: { resolve: () => undefined },
    connections: () => new Map(),
    send: (entries) => done.push(...entries.map((entry) => `${entry.kind} ${'resource' in entry && entry.resource}`)),
    perform: (effect) => effect.kind === 'execute' && done.push(`start ${effect.action.resource}`),
    isAwaited: () => true,
    refuse: () => done.push('refused'),
  });
  const start = (resource: string) => {
    const action = { resource, action: 'start', parameters: {}, userData: resource } as ResourceAction;
    interlock.request({ kind: 'execute', action, limit: 1 });
    interlock.proceed();
  };
  const elect = (candidates: readonly Candidate[], left: readonly string[]) => {
    interlock.controllersChanged(left.length === 0, left);
    for (const candidate of candidates) interlock.heard(candidate);
    interlock.elected(candidates);
    interlock.proceed();
  };

  elect([SELF, OLD], []);
  start('a');
  t.same(done.splice(0), ['start a']);
  elect([SELF], ['2']);
  start('b');
  start('c');
  t.same(done.splice(0), ['report a', 'claim b'], 'a claim waits for the one in transit');
  elect([SELF, OLD], []);
  interlock.receive([{ kind: 'claim', node: '1', resource: 'b', role: 'started', limit: 1, key: 'b' }], { node: '1' });
  t.same(done, ['start b', 'start c'], 'no claim is left waiting when an older build joins');
});

import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { type LoadLimits, NO_LIMITS, TransitionExecution } from '../../../../daemon/controller/transition/execution.js';
import { type GraphAction, readGraph } from '../../../../daemon/controller/transition/graph.js';
import { fc } from '../../../harness/property.js';

interface Step {
  readonly after?: readonly number[];
  readonly kind?: 'rsc_op' | 'pseudo_event' | 'crm_event';
  readonly task?: string;
  readonly node?: string;
  readonly priority?: number;
  readonly meta?: string;
  readonly downed?: string;
}

/** A transition whose actions are numbered from 1, in the scheduler's format. */
function transition(steps: readonly Step[], limits: LoadLimits = NO_LIMITS, header = ''): TransitionExecution {
  const synapses = steps.map((step, at) => {
    const { after = [], kind = 'rsc_op', task = 'start', node = 'a', priority = 0, meta = '', downed } = step;
    const down = downed ? `<downed><node id="${downed}"/></downed>` : '';
    const inputs = after.map((id) => `<trigger><rsc_op id="${id}"/></trigger>`).join('');
    const place = kind === 'pseudo_event' ? '' : `on_node="${node}" on_node_uuid="${node}"`;
    return `<synapse id="${at}" priority="${priority}"><action_set><${kind} id="${at + 1}" operation="${task}"
      operation_key="r${at + 1}_${task}_0" ${place}><attributes CRM_meta_timeout="1000" ${meta}/>${down}</${kind}>
      </action_set><inputs>${inputs}</inputs></synapse>`;
  });
  const text = `<transition_graph cluster-delay="60s" transition_id="7" ${header}>${synapses.join('')}</transition_graph>`;
  return new TransitionExecution(readGraph(parseXml(text)), limits);
}

const ids = (actions: readonly GraphAction[]): string => actions.map(({ id }) => id).join(' ');

t.test('an action begins when all its inputs have ended', async (t) => {
  const run = transition([{}, { after: [1], kind: 'pseudo_event' }, { after: [2] }, { after: [1, 3] }]);
  t.equal(ids(run.advance(0)), '1');
  t.ok(run.confirm(1, true));
  t.notOk(run.confirm(1, true), 'the same end twice counts once');
  t.equal(ids(run.advance(0)), '2 3', 'a point in the transition is passed at once');
  run.confirm(3, true);
  t.equal(ids(run.advance(0)), '4');
  t.notOk(run.isComplete);
  run.confirm(4, true);
  run.advance(0);
  t.match(run, { isComplete: true, isStuck: false, completion: 'done' });
});

t.test('an aborted transition finishes what it has begun, and its unconditional notifications', async (t) => {
  const run = transition([
    {},
    { after: [1], priority: 1_000_000 },
    { after: [1], priority: 1_000_000, task: 'notify' },
    { after: [1], kind: 'pseudo_event' },
  ]);
  run.advance(0);
  run.requestCompletion('restart');
  t.ok(run.abort('Configuration change'));
  t.notOk(run.abort('Another'), 'no news');
  run.confirm(1, true);
  t.equal(ids(run.advance(0)), '3 4');
  run.confirm(3, true);
  run.advance(0);
  t.match(run, { isComplete: true, completion: 'restart', abortReason: 'Configuration change' });
  t.same(run.counts, { complete: 3, pending: 0, skipped: 1, incomplete: 0 });
});

t.test('after a failure only unconditional notifications go on, whatever the priority of a resource', async (t) => {
  const run = transition([
    {},
    { after: [1], priority: 1_000_000 },
    { after: [1], priority: 1_000_000, task: 'notify' },
    { after: [1], task: 'notify' },
  ]);
  run.advance(0);
  run.confirm(1, false);
  t.equal(ids(run.advance(0)), '3');
});

t.test('a loop in the graph is detected', async (t) => {
  const run = transition([{ after: [2] }, { after: [1] }]);
  run.advance(0);
  t.match(run, { isComplete: true, isStuck: true });
});

t.test('a result is awaited for the action timeout plus cluster-delay', async (t) => {
  const run = transition([{ meta: 'CRM_meta_start_delay="500"' }, { kind: 'crm_event', task: 'stonith' }]);
  run.advance(100);
  t.equal(run.deadline, 61_600);
  t.equal(ids(run.running.overdue(61_599).map(({ action }) => action)), '');
  t.equal(ids(run.running.overdue(61_600).map(({ action }) => action)), '1', 'the fencer keeps its own time');
});

t.test('the actions of a lost node are dropped, but not its fencing', async (t) => {
  const fence = { kind: 'crm_event', task: 'stonith', node: 'b', downed: 'b' } as const;
  const run = transition([{ node: 'b' }, { node: 'b', after: [1] }, { node: 'a' }, fence, { after: [1] }]);
  run.advance(0);
  t.equal(run.takesDown('b')?.id, 4);
  t.equal(ids(run.loseNode({ id: 'b', name: 'b' })), '1 2');
  t.notOk(run.confirm(1, true), 'its result comes too late');
  t.equal(ids(run.advance(0)), '');
  run.confirm(3, true);
  run.confirm(4, true);
  run.advance(0);
  t.ok(run.isComplete);
});

t.test('the transition does not wait for a shutdown', async (t) => {
  const run = transition([
    { kind: 'crm_event', task: 'do_shutdown', node: 'b', downed: 'b', meta: 'CRM_meta_op_no_wait="true"' },
  ]);
  t.equal(ids(run.advance(0)), '1');
  t.equal(ids(run.advance(0)), '');
  t.ok(run.isComplete);
  t.ok(run.takesDown('b'), 'but it is known why the node goes');
});

t.test('at the action limit, a recurring monitor yields to starts for one interval', async (t) => {
  const monitor = (start: number): Step => ({ task: 'monitor', after: [start], meta: 'CRM_meta_interval="10000"' });
  const steps = [{}, monitor(1), {}, monitor(3), {}, monitor(5)];
  const cases: [actionMs: number, order: string][] = [
    [100, '1 3 5 2 4 6'],
    [10_000, '1 3 2 4 5 6'],
  ];
  for (const [actionMs, expected] of cases) {
    const run = transition(steps, { ...NO_LIMITS, perNode: () => 1 });
    const order = steps.flatMap((_, round) => {
      const begun = run.advance(round * actionMs);
      for (const { id } of begun) run.confirm(id, true);
      return begun;
    });
    t.equal(ids(order), expected, `actions of ${actionMs} ms`);
  }
  const run = transition([{}, monitor(1), { after: [1] }]);
  run.advance(0);
  run.confirm(1, true);
  t.equal(ids(run.advance(0)), '3 2', 'with a free slot it does not wait');
});

t.test('a recurring monitor waits up to a second for the queued actions of another node', async (t) => {
  const monitor: Step = { task: 'monitor', node: 'b', meta: 'CRM_meta_interval="10000"' };
  const limits = { ...NO_LIMITS, perNode: () => 1 };
  const held = () => {
    const run = transition([{ task: 'stop' }, { task: 'stop' }, { node: 'b' }, { ...monitor, after: [3] }], limits);
    run.advance(0);
    run.confirm(3, true);
    t.equal(ids(run.advance(100)), '');
    return run;
  };
  const slow = held();
  t.equal(slow.deadline, 1100);
  t.equal(ids(slow.advance(1100)), '4');
  t.equal(slow.deadline, 61_000);
  const quick = held();
  quick.confirm(1, true);
  t.equal(ids(quick.advance(200)), '2 4', 'running actions do not hold it');
  const aborted = held();
  aborted.abort('Node join');
  t.equal(aborted.deadline, 61_000);
  const next = transition([{ task: 'stop' }, { task: 'stop' }, monitor], limits);
  t.equal(ids(next.advance(0)), '1 3', 'the next transition does not hold it again');
});

t.test('migrations count for both ends', async (t) => {
  const ends = 'CRM_meta_migrate_source="a" CRM_meta_migrate_target="b"';
  const migration = { task: 'migrate_to', meta: ends };
  const run = transition([migration, migration, { node: 'b' }], NO_LIMITS, 'migration-limit="1"');
  t.equal(ids(run.advance(0)), '1 3');
  run.confirm(1, true);
  t.equal(ids(run.advance(0)), '2');
});

t.test('any transition ends, in order and within its limits', async () => {
  const kinds = fc.constantFrom('rsc_op', 'pseudo_event', 'crm_event');
  const step = fc.record({ kind: kinds, node: fc.constantFrom('a', 'b'), waits: fc.array(fc.nat(), { maxLength: 3 }) });
  const plan = fc.record({
    steps: fc.array(step, { minLength: 1, maxLength: 20 }),
    batch: fc.nat(4),
    perNode: fc.integer({ min: 1, max: 3 }),
    picks: fc.infiniteStream(fc.nat()),
  });
  fc.assert(
    fc.property(plan, ({ steps, batch, perNode, picks }) => {
      // Actions depend only on earlier ones, so the graph has no cycles.
      const graph = steps.map(({ waits, ...rest }, at) => {
        return { ...rest, after: at === 0 ? [] : [...new Set(waits.map((wait) => (wait % at) + 1))] };
      });
      const limits = { perNode: () => perNode, total: (wanted: number) => wanted };
      const run = transition(graph, limits, `batch-limit="${batch}"`);
      const running = new Map<number, GraphAction>();
      const done = new Set<number>();
      while (!run.isComplete) {
        for (const action of run.advance(0)) {
          if (!graph[action.id - 1]?.after.every((id) => done.has(id))) return false;
          if (action.kind === 'pseudo') done.add(action.id);
          else running.set(action.id, action);
        }
        const jobs = [...running.values()].filter(({ kind }) => kind === 'resource');
        if (batch > 0 && running.size > batch) return false;
        if (['a', 'b'].some((node) => jobs.filter((job) => job.node?.name === node).length > perNode)) return false;
        const { value: pick } = picks.next();
        const [next] = [...running.keys()].slice((pick as number) % Math.max(1, running.size));
        if (next === undefined) continue;
        running.delete(next);
        done.add(next);
        run.confirm(next, true);
      }
      return done.size === steps.length;
    }),
  );
});

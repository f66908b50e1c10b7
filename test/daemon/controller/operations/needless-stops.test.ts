import t from 'tap';
import { SECRETS_FAILURE } from '../../../../cib/options/secrets.js';
import type { OperationEffect } from '../../../../daemon/controller/operations/effects.js';
import type { NodeKind } from '../../../../daemon/controller/operations/node-history.js';
import { NodeOperations } from '../../../../daemon/controller/operations/operations.js';
import type { ActionResult } from '../../../../lib/clients/executor/executor.js';

type Step = readonly [action: string, result: Partial<ActionResult>];

const NO_SECRET = { status: 'noSecrets', exitStatus: 1 } as const;
const BLIND_PROBE: Step = ['monitor', NO_SECRET];
const REFUSED = { exitStatus: SECRETS_FAILURE.exit, exitReason: SECRETS_FAILURE.reason };
const PRECAUTION = { CRM_meta_precautionary_stop: 'true' };
const CLONE = { CRM_meta_clone_max: '3', CRM_meta_globally_unique: 'false' };

/** Whether the history shows the resource as stopped, after the steps and a stop that fails. */
function isStoppedAfter(
  steps: readonly Step[],
  parameters: Readonly<Record<string, string>> = {},
  { kind = 'cluster', stop = NO_SECRET }: { kind?: NodeKind; stop?: Step[1] } = {},
): boolean {
  const operations = new NodeOperations({ id: '1', name: 'n1' }, kind, () => 1);
  let effects: readonly OperationEffect[] = [];
  for (const [call, [action, outcome]] of [...steps, ['stop', stop] as const].entries()) {
    const userData = `${call}:1:${action === 'monitor' ? 7 : 0}:term`;
    const agent = { standard: 'lsb', type: 'db' };
    const request = { resource: 'db', agent, action, interval: 0, timeout: 1, startDelay: 0, parameters, userData };
    const times = { ranAt: 1, changedAt: 1, executionTime: 0, queueTime: 0 };
    const succeeded = { status: 'done', exitStatus: 0, exitReason: '', output: '' } as const;
    effects = operations.step({ kind: 'ended', result: { request, call, ...times, ...succeeded, ...outcome } });
  }
  const entry = effects.find((effect) => effect.kind === 'record')?.resource.child('lrm_rsc_op', 'db_last_0');
  return entry?.get('rc-code') === '0' && entry.get('op-status') === '0';
}

t.test('a stop that fails for want of a secret counts as done', async (t) => {
  t.ok(isStoppedAfter([BLIND_PROBE], PRECAUTION), 'if the resource runs on other nodes');
  t.ok(isStoppedAfter([BLIND_PROBE], { ...CLONE, ...PRECAUTION }, { kind: 'remote' }), 'also on a remote node');
  t.ok(isStoppedAfter([['start', REFUSED]]), 'after a start whose agent has not run');
  t.ok(
    isStoppedAfter([
      ['start', {}],
      ['stop', {}],
      ['start', REFUSED],
    ]),
    'even if the resource once ran here',
  );
});

t.test('it stays a failure', async (t) => {
  t.notOk(isStoppedAfter([BLIND_PROBE]), 'if the resource may have been started earlier, or by hand');
  t.notOk(isStoppedAfter([['start', REFUSED], BLIND_PROBE]), 'or since its failed start');
  t.notOk(isStoppedAfter([BLIND_PROBE], CLONE), 'an instance can outlive a restart of the stack in maintenance mode');
  t.notOk(isStoppedAfter([BLIND_PROBE], PRECAUTION, { stop: { exitStatus: 1 } }), 'if the node has the secret');
  const signs: Step[] = [
    ['start', {}],
    ['start', { exitStatus: 2 }],
    ['monitor', {}],
    ['migrate_from', REFUSED],
  ];
  for (const sign of signs) {
    const name = `after ${JSON.stringify(sign)}`;
    t.notOk(isStoppedAfter([sign, BLIND_PROBE], { ...CLONE, ...PRECAUTION }), name);
    t.notOk(isStoppedAfter([sign, ['stop', NO_SECRET], ['start', REFUSED]]), name);
  }
});

t.test('with an outdated secret', async (t) => {
  const outdated = { CRM_meta_outdated_secret: 'true' };
  const denied: Step = ['monitor', { exitStatus: 1 }];
  for (const stop of [{ exitStatus: 1 }, { status: 'timeout', exitStatus: 1 }] as const) {
    t.ok(isStoppedAfter([denied], { ...outdated, ...PRECAUTION }, { stop }), 'a precaution may fail');
    t.notOk(isStoppedAfter([denied], outdated, { stop }), 'another stop may not');
    t.notOk(isStoppedAfter([['monitor', {}]], { ...outdated, ...PRECAUTION }, { stop }), 'nor if it was seen running');
  }
});

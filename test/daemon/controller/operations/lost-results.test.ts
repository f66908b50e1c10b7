import t from 'tap';
import type { ControllerEffect } from '../../../../daemon/controller/effects.js';
import { Join } from '../../../../daemon/controller/nodes/join.js';
import type { NodeRecord } from '../../../../daemon/controller/nodes/nodes.js';
import { HostedResources } from '../../../../daemon/controller/operations/hosted.js';
import { ControllerOptions } from '../../../../daemon/controller/options.js';
import type { GraphAction } from '../../../../daemon/controller/transition/graph.js';
import { writeKey } from '../../../../daemon/controller/transition/key.js';
import type { ActionResult, ResourceAction } from '../../../../lib/clients/executor/executor.js';

const TERM = '00000001-0000-0000-0000-000000000000';
const KEY = writeKey({ action: 7, transition: 1, expected: 0, term: TERM });
const CONNECTION = { standard: 'ocf', provider: 'pacemaker', type: 'remote' };

const resultOf = (request: Partial<ResourceAction>, exitStatus: number) =>
  ({
    request: { interval: 0, parameters: {}, userData: '', ...request },
    status: 'done',
    exitStatus,
    output: '',
    exitReason: '',
  }) as ActionResult;

/** @returns the keys that the DC gets answers for when the host of a remote node rewrites its history */
function answersAtJoin(isConnectionLost: boolean, term: string): string[] {
  const answers: string[] = [];
  const emit = (_: ControllerEffect) => {};
  const resources = new HostedResources(
    { id: 1, name: 'node1' },
    new ControllerOptions(),
    emit,
    () => 0,
    () => 0,
    ({ key }) => answers.push(key),
  );
  const end = (request: Partial<ResourceAction>, exitStatus = 0) =>
    resources.operate({ kind: 'ended', result: resultOf(request, exitStatus) }, request.node);
  const start = { task: 'start', interval: 0, parameters: {}, resource: { id: 'far', agent: CONNECTION } };
  resources.operate({ kind: 'asked', action: start as GraphAction, key: '' });
  end({ resource: 'far', agent: CONNECTION, action: 'start' });
  end({ resource: 'a', agent: { standard: 'lsb', type: 'a' }, action: 'stop', node: 'far', userData: KEY });
  if (isConnectionLost) end({ resource: 'far', agent: CONNECTION, action: 'monitor', interval: 1000 }, 1);
  const node = { self: { id: 1, name: 'node1' } as NodeRecord, boot: 'boot', isFenced: false };
  const loopLimit = { needsFacts: false, admits: () => true };
  const startState = { write() {}, finishJoin: () => undefined };
  const join = new Join({
    ...node,
    startState,
    loopLimit,
    stayOut() {},
    emit,
    log() {},
    now: 0,
    resources,
    notices: { requests: () => [] },
  });
  join.begin(term, 1);
  join.syncIfDue();
  return answers;
}

t.test('the DC does not wait for a result that a resync cannot write again', async (t) => {
  t.same(answersAtJoin(true, TERM), [KEY]);
  t.same(answersAtJoin(false, TERM), [], 'the history of a connected node is written');
  t.same(answersAtJoin(true, TERM.replace('1', '2')), [], 'a new DC waits for no earlier action');
});

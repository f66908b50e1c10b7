import t from 'tap';
import type { OperationEvent } from '../../../../daemon/controller/operations/effects.js';
import { RemoteNodes } from '../../../../daemon/controller/operations/remote.js';
import { ControllerOptions } from '../../../../daemon/controller/options.js';
import type { GraphAction } from '../../../../daemon/controller/transition/graph.js';

const agent = { standard: 'ocf', provider: 'pacemaker', type: 'remote' };
const START = { id: 1, task: 'start', resource: { id: 'far', agent } } as GraphAction;

t.test('an unmanaged remote node may shut down, whichever is learned first', async (t) => {
  for (const isLeavingFirst of [false, true]) {
    const events: OperationEvent[] = [];
    const host = {
      options: new ControllerOptions(),
      emit() {},
      local: { step: (event: OperationEvent) => events.push(event) },
    };
    const remotes = new RemoteNodes(
      host,
      () => 0,
      () => {},
      { nextId: () => 1, monotonic: () => 0 },
    );
    remotes.stepConnection({ kind: 'asked', action: START, key: '' });
    if (isLeavingFirst) remotes.leave('far');
    remotes.setMaintenance('far', true);
    if (!isLeavingFirst) remotes.leave('far');
    t.same(
      events.map((event) => event.kind === 'asked' && event.action.task),
      ['start', 'stop'],
    );
  }
});

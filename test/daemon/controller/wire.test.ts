import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { Dispatcher } from '../../../daemon/controller/dc/dispatch.js';
import type { DcHost } from '../../../daemon/controller/dc/host.js';
import { Outbox } from '../../../daemon/controller/dc/outbox.js';
import type { ControllerEffect } from '../../../daemon/controller/effects.js';
import { isAskForOther } from '../../../daemon/controller/protocol/wire.js';
import { readGraph } from '../../../daemon/controller/transition/graph.js';

const encode = (message: object): Buffer => Buffer.from(JSON.stringify(message));

t.test("the DC's actions are recognised without decoding", async (t) => {
  const start = '<rsc_op id="1" operation="start" on_node="b"/>';
  const graph = `<transition_graph><synapse><action_set>${start}</action_set></synapse></transition_graph>`;
  const to = 4_294_967_295;
  const effects: ControllerEffect[] = [];
  const host = {
    log() {},
    emit: (effect: ControllerEffect) => effects.push(effect),
    nodes: { byName: () => ({ id: to, name: 'b', controller: 'joined' }) },
  };
  const dispatcher = new Dispatcher(host as unknown as DcHost, new Outbox(host as unknown as DcHost, 'term'));
  for (const { action } of readGraph(parseXml(graph)).synapses) dispatcher.begin(action, 'key');
  const bodies = effects.flatMap((effect) => (effect.kind === 'send' ? [encode(effect.message)] : []));
  t.same(
    bodies.map((body) => [isAskForOther(body, 4), isAskForOther(body, to)]),
    [[true, false]],
  );
});

t.test('any other message is decoded', async (t) => {
  for (const message of [{ kind: 'request', to: 2, id: 1 }, { to: 2, kind: 'ask' }, { kind: 'elect' }])
    t.notOk(isAskForOther(encode(message), 1));
});

/** Event relays on a fake group, with logs in a scratch directory. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { EventRelay } from '../../../../daemon/controller/events/relay.js';
import type { ControllerMessage } from '../../../../daemon/controller/protocol/messages.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import type { Connection } from '../../../../lib/clients/connection.js';
import { controllerOver } from '../../../../lib/clients/controller/controller.js';
import type { EventContext } from '../../../../lib/history/live/access.js';
import type { Caller } from '../../../../lib/ipc/service.js';
import type { ClusterEvent } from '../../../../lib/os/logging/events.js';
import type { Clock } from '../../../../lib/os/time/clock.js';

export const NOW = 1_800_000_000_000;
const MEMBERS = ['a', 'b', 'c', 'old'].map((name, at) => ({ id: at + 1, name }));
export const RESOURCES = `<resources><group id="shop"><primitive id="web" class="systemd" type="nginx">
  <instance_attributes id="i"><nvpair id="p" name="password" value="hunter22"/></instance_attributes>
  </primitive></group></resources>`;

const overWire = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value));

export const lineOf = (event: ClusterEvent, time = NOW): string =>
  `${JSON.stringify({ time: new Date(time).toISOString(), node: 'host', program: 'test', ...event })}\n`;

export const failedStart = (target: string, changedAt: number, output: string, resource = 'web'): ClusterEvent => ({
  kind: 'action',
  resource,
  action: 'start',
  interval: 0,
  result: 'error',
  failed: true,
  took: 5,
  target,
  changedAt,
  output,
});

/** Time stands still: short pauses end at once, and long polls only when the test is over. */
function frozenClock(t: Test): Clock {
  const timers = new Set<() => void>();
  let elapsed = 0;
  t.teardown(() => {
    elapsed = Number.MAX_SAFE_INTEGER;
    for (const fire of timers) fire();
  });
  return {
    now: () => NOW,
    monotonic: () => elapsed,
    after(delay, callback) {
      timers.add(callback);
      if (delay < 5000) setImmediate(() => timers.delete(callback) && callback());
      return () => timers.delete(callback);
    },
  };
}

/** Clients connect to `a`. The node `old` has no relay. */
export function startRelays(t: Test) {
  const directory = t.testdir();
  const clock = frozenClock(t);
  const sent: ControllerMessage[] = [];
  const down = new Set<string>();
  const running = () => nodes.filter(({ name }) => !down.has(name));
  const nodes = MEMBERS.slice(0, -1).map((self) => {
    const send = (message: ControllerMessage): void => {
      sent.push(message);
      if (!down.has(self.name))
        for (const { listener } of running()) listener.received(overWire(message), { node: self.id, pid: 1 }, 3);
    };
    const membership = { self, view: { sequence: 1, members: MEMBERS, quorate: true }, nodes: async () => MEMBERS };
    const file = join(directory, self.name);
    const group = { send, backlog: 0 };
    const relay = new EventRelay({
      file,
      inputDirectory: directory,
      clock,
      uuid: () => crypto.randomUUID(),
      membership,
      group,
    });
    const log = (event: ClusterEvent, time?: number): void => {
      appendFileSync(file, lineOf(event, time));
      relay.noteLogged(event);
    };
    return { ...self, file, group, relay, log, listener: relay.listening({ changed() {}, received() {} }) };
  });
  type Node = (typeof nodes)[number];
  const [a, b, c] = nodes as [Node, Node, Node];
  const setOnline = ({ id, name }: Node, isOnline: boolean): void => {
    down[isOnline ? 'delete' : 'add'](name);
    const members = MEMBERS.filter((each) => !down.has(each.name)).map((each) => ({ node: each.id, pid: 1 }));
    const changed = [{ node: id, pid: 1 }];
    for (const { listener } of running()) listener.changed(members, isOnline ? changed : [], isOnline ? [] : changed);
  };
  setOnline(a, true);
  const service = a.relay.serving({
    request: () => ({ nodes: MEMBERS.map((each) => ({ ...each, isMember: true })), isQuorate: true }),
  });
  const contextOf = (caller: Partial<Caller> = { privileged: true }): EventContext => ({
    env: {},
    cib: async () => ({ backend: 'live', call: async () => ({ output: parseXml(RESOURCES) }) }) as unknown as CibClient,
    controller: async () =>
      controllerOver({
        request: async (body: object) => service.request(overWire(body), caller as Caller),
        close() {},
      } as Connection),
  });
  return { a, b, c, clock, sent, service, setOnline, contextOf };
}

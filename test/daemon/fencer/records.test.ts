/** What the history and the event logs record of a fencing's device. */
import t from 'tap';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import type { Caller } from '../../../lib/ipc/service.js';
import { Fencers, type Setup } from './fencers.js';

const FAILING = { fails: 'reboot', pcmk_reboot_retries: '1', says: 'no route' };
const SLOW = { ...FAILING, takes_reboot: '15' };

const CASES: Readonly<Record<string, readonly [Setup, device: string | undefined, output?: string]>> = {
  'a timeout': [{ devices: { a: { takes_reboot: '99', says: 'login:' } } }, 'a', 'login:'],
  'the last level': [{ devices: { a: FAILING, b: { ...FAILING, says: 'busy' } }, levels: ['a', 'b'] }, 'b', 'busy'],
  "a failure after the query's deadline": [{ devices: { a: SLOW, b: SLOW } }, 'b', 'no route'],
  'a success after a failure': [{ devices: { a: FAILING, b: {} } }, 'b'],
  'a device that has worked is not blamed': [{ devices: { a: {} }, levels: ['a,missing'] }, undefined],
};

for (const [name, [setup, device, output]] of Object.entries(CASES))
  t.test(name, async (t) => {
    const fencers = new Fencers();
    for (const id of [1, 2]) await fencers.start(id);
    fencers.configure(setup);
    await fencers.host.timeline.play(10);
    fencers.fence();
    await fencers.host.timeline.play(300_000);
    const events = fencers.logged.flatMap((event) => (event.kind === 'fenced' ? [[event.device, event.output]] : []));
    t.same(events, Array(2).fill([device, output]), 'every node logs it');
    const [action] = fencers.ask({ kind: 'history' }, 2) as FencingAction[];
    t.equal(action?.device, device);
    t.notOk(action && 'output' in action, 'more users can read the history');
  });

t.test("only a privileged client gets a query's diagnostics", async (t) => {
  const fencers = new Fencers();
  await fencers.start(1);
  fencers.configure({ devices: { a: { fails: 'list', says: 'no route' } } });
  for (const privileged of [true, false]) {
    const request = { kind: 'run', device: 'a', action: 'list', timeout: 5000 };
    const reply = fencers.drivers.get(1)?.request(request, { privileged } as Caller) as Promise<object>;
    await fencers.host.timeline.play(60_000);
    t.equal('diagnostics' in (await reply), privileged);
  }
});

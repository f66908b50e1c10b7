import t from 'tap';
import type { FencingEvent } from '../../../lib/clients/fencer/fencer.js';
import { Fencers } from './fencers.js';

t.test('listeners hear of the removal of a device', async (t) => {
  const fencers = new Fencers();
  const events: FencingEvent[] = [];
  await fencers.start(1);
  fencers.configure({ devices: { a: {} } });
  await fencers.host.timeline.play(1000);
  fencers.drivers.get(1)?.onEvent((event) => events.push(event));
  fencers.ask({ kind: 'deregister', device: 'a' });
  await fencers.host.timeline.play(1000);
  t.same(events, [{ kind: 'device', change: 'removed', id: 'a' }]);
});

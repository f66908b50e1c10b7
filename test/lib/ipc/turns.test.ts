import t from 'tap';
import { Turns } from '../../../lib/ipc/turns.js';

/** Work takes milliseconds of a clock that nothing else moves. */
function begin() {
  let time = 0;
  const order: string[] = [];
  const turns = new Turns({ now: () => time, pause: () => new Promise((resolve) => setImmediate(resolve)) });
  const ask = (uid: number, name: string, cost: number) =>
    turns.take(uid, () => {
      time += cost;
      order.push(name);
    });
  const settle = async (count: number) => {
    while (order.length < count) await new Promise((resolve) => setImmediate(resolve));
  };
  return { turns, order, ask, settle };
}

t.test('a short request waits for at most one time slice of each other user', async (t) => {
  const { order, ask, settle } = begin();
  for (let i = 0; i < 1000; i++) ask(1, `a${i}`, 60);
  for (let i = 0; i < 1000; i++) ask(2, `b${i}`, 1);
  ask(0, 'root', 1);
  t.ok(order.indexOf('root') >= 0, 'at once, as it has taken no time yet');
  ask(0, 'root again', 1);
  await settle(2002);
  t.ok(order.indexOf('root again') < 20);
  const ofOne = order.filter((name) => name.startsWith('a'));
  t.same(
    ofOne,
    ofOne.map((_, i) => `a${i}`),
    'the order of one user stays',
  );
});

t.test('no work starts while the queue is held', async (t) => {
  const { turns, order, ask, settle } = begin();
  ask(1, 'long', 0);
  turns.hold();
  ask(1, 'a', 1);
  ask(0, 'root', 1);
  await new Promise((resolve) => setImmediate(resolve));
  t.same(order, ['long']);
  turns.release();
  await settle(3);
  t.same(order, ['long', 'a', 'root']);
});

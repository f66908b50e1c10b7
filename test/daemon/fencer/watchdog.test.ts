import t from 'tap';
import { OperationInCharge } from '../../../daemon/fencer/operation.js';

t.test('a watchdog is not counted on to have ended a node that is back', async (t) => {
  for (const isBack of [false, true]) {
    const [peers, verdicts] = [['alice'], [] as boolean[]];
    const operation = new OperationInCharge(
      { id: 'one', target: 'bob', action: 'reboot', origin: 'alice', client: 'test', timeout: 60, delay: 0 },
      {
        ...{ log() {}, order() {}, levels: () => undefined, device: () => undefined },
        finish: ({ isGood }) => verdicts.push(isGood),
        peers: () => peers,
        watchdog: () => 10_000,
      },
    );
    operation.begin(0);
    operation.answer('alice', [], 0);
    if (isBack) peers.push('bob');
    operation.tick(9999);
    t.same(verdicts, []);
    operation.tick(10_000);
    t.same(verdicts, [!isBack]);
  }
});

import t from 'tap';
import { OperationInCharge } from '../../../daemon/fencer/operation.js';

t.test('a watchdog is not counted on to have ended a node that is back, or has withdrawn its promise', async (t) => {
  for (const change of ['none', 'is back', 'has withdrawn']) {
    let watchdog: number | undefined = 10_000;
    const [peers, verdicts] = [['alice'], [] as boolean[]];
    const operation = new OperationInCharge(
      { id: 'one', target: 'bob', action: 'reboot', origin: 'alice', client: 'test', timeout: 60, delay: 0 },
      {
        ...{ log() {}, order() {}, levels: () => undefined, device: () => undefined },
        finish: ({ isGood }) => verdicts.push(isGood),
        peers: () => peers,
        watchdog: () => watchdog,
      },
    );
    operation.begin(0);
    operation.answer('alice', [], 0);
    if (change === 'is back') peers.push('bob');
    if (change === 'has withdrawn') watchdog = undefined;
    operation.tick(9999);
    t.same(verdicts, []);
    operation.tick(10_000);
    t.same(verdicts, [change === 'none'], change);
  }
});

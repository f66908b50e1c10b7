/** The behaviour of ipvsadm 1.31, as observed on a kernel with IPVS. */
import { chmodSync } from 'node:fs';
import t from 'tap';
import { readCommand } from '../../../lib/ipvs/commands.js';
import { ipvsEngine } from '../../../lib/ipvs/ipvs.js';

const ipvsadm = `#!/bin/sh
case $1 in
-S) echo '-A -f 7 -s wlc'; echo '-a -f 7 -r 10.1.0.1:80 -i -w 1 --tun-type ipip' ;;
-L) echo 'FWM  7 wlc'; echo '  -> 10.1.0.1:80                  100        5          0          0' ;;
-R) echo 'Service already exists' >&2 ;;
esac
`;

t.test('thresholds that -S omits, and errors that -R exits 0 for', async (t) => {
  const program = `${t.testdir({ ipvsadm })}/ipvsadm`;
  chmodSync(program, 0o755);
  const engine = ipvsEngine(program, {});
  t.match(await engine.read(), [{ servers: [{ forwarding: 'ipip', upper: 100, lower: 5 }] }], 'thresholds');
  await t.rejects(engine.apply([readCommand(['-A', '-f', '7'])]), /already exists/, 'a line that fails');
});

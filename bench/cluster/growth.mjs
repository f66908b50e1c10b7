/** Probes and starts ever more resources, and fences a host outside the cluster every second meanwhile. */
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { options, printRow, until } from './common.mjs';
import { BUILDS, NEEDED, withStack } from './stack.mjs';

const SIZES = options.sizes.split(',').map((size) => size.split('x').map(Number));
const DEVICE = `printf '#!/bin/sh\\necho "<resource-agent/>"\\n' > /usr/sbin/fence_null
chmod +x /usr/sbin/fence_null
stonith_admin --register null --agent fence_null --option pcmk_host_list=outsider`;
const FENCE = `TIMEFORMAT=%R; exec 2>/run/fencing-times
while true; do time stonith_admin --fence outsider >/dev/null 2>&1 || echo Infinity >&2; sleep 1; done`;

async function measure(stack, resources) {
  stack.run(DEVICE, 'node2');
  stack.machines.start('node1', stack.shell(FENCE));
  const before = stack.total('cpu');
  // So long an interval that each monitor runs once
  stack.configure(resources, '1h');
  const seconds = await until('all resources run', () => stack.active() === resources, { interval: 200 });
  stack.idle();
  const operations = resources * (stack.nodes.length + 2);
  const cost = (1000 * (stack.total('cpu') - before)) / operations;
  // The change of the configuration has reset this counter.
  const writes = Number(/num_updates="(\d+)"/.exec(stack.run('cibadmin --query --xpath /cib --no-children'))[1]);
  const slowest = Math.max(...stack.run('cat /run/fencing-times').trim().split('\n').map(Number));
  const troubles = stack.nodes.flatMap((node) => stack.log(node).match(/.*(?:unresponsive|is now lost).*/g) ?? []);
  if (troubles.length > 0) throw new Error(troubles.join('\n'));
  return [seconds, cost, writes / operations, slowest];
}

if (inNamespace(NEEDED)) {
  for (const [nodes, resources] of SIZES) {
    printRow(`${nodes} nodes start ${resources} resources`, ['s', 'CPU ms/op', 'writes/op', 'fencing, s']);
    for (const bin of BUILDS) printRow(bin, await withStack(bin, nodes, (stack) => measure(stack, resources)));
  }
}

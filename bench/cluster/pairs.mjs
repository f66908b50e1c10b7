/** The start and the evacuation of `load`, on fresh clusters of this build and of --ref in turn. */
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { median, options, printRow } from './common.mjs';
import { NEEDED, OURS, REFERENCE, withStack } from './stack.mjs';

const COUNT = Number(options.resources);

async function measure(stack) {
  stack.idle();
  const start = await stack.startAll(COUNT);
  return { 'probe and start all, s': start, 'evacuate a node, s': await stack.evacuate(COUNT) };
}

if (!options.ref) {
  console.error("The part 'pairs' needs another build: add --ref BIN_DIR");
  process.exit(64);
}

if (inNamespace(NEEDED)) {
  const bins = { ours: OURS, theirs: REFERENCE.bin };
  const pairs = [];
  for (let run = 0; run < Number(options.runs); run++) {
    const pair = {};
    for (const side of run % 2 === 0 ? ['ours', 'theirs'] : ['theirs', 'ours'])
      pair[side] = await withStack(bins[side], 3, measure);
    pairs.push(pair);
  }
  printRow(`${COUNT} resources, medians of ${pairs.length} pairs`, ['ours', REFERENCE.title, 'ratio']);
  for (const name of Object.keys(pairs[0].ours)) {
    const rows = pairs.map(({ ours, theirs }) => [ours[name], theirs[name], ours[name] / theirs[name]]);
    const medians = rows[0].map((_, column) => median(rows.map((row) => row[column])));
    printRow(name, medians);
    for (const [index, row] of rows.entries()) printRow(`  pair ${index + 1}`, row);
  }
}

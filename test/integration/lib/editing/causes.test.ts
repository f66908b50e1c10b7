/** Every interruption in a plan has a cause, in the user's words. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { Element } from '../../../../cib/xml/element.js';
import { parseDocument } from '../../../../cib/xml/parse.js';
import { predict } from '../../../../lib/editing/impact/predict.js';
import { CONFORMANCE, NEEDS_CASES } from '../../../harness/repository.js';
import { Random } from '../../../simulator/random.js';

const NOW = Date.UTC(2026, 0, 1);
const JARGON = /\b(?:unrunnable|unmigrateable|required \S+ \S+|node availability|definition change|colocation with)\b/;

const set = (owner: Element, tag: string, name: string, value: string) =>
  owner.append(
    new Element(tag, { id: 'drawn', score: 'INFINITY' }, [new Element('nvpair', { id: 'drawn-1', name, value })]),
  );

const EDITS: Record<string, [owner: string, set: string, name: string, value: string]> = {
  standby: ['node', 'instance_attributes', 'standby', 'on'],
  stop: ['primitive', 'meta_attributes', 'target-role', 'Stopped'],
  parameter: ['primitive', 'instance_attributes', 'drawn', '1'],
};

t.test("on Pacemaker's cases", { skip: !CONFORMANCE && NEEDS_CASES }, async (t) => {
  const directory = join(CONFORMANCE as string, 'xml');
  const files = readdirSync(directory).sort();
  const random = new Random(1);
  let count = 0;
  for (let drawn = 0; drawn < 150; drawn++) {
    const file = random.pick(files);
    const [edit, [tag, ...setting]] = random.pick(Object.entries(EDITS));
    const before = parseDocument(readFileSync(join(directory, file), 'utf8'));
    const after = before.clone();
    const owners = [...(after.child('configuration')?.walk() ?? [])].filter(({ name }) => name === tag);
    if (owners.length === 0) continue;
    set(random.pick(owners), ...setting);
    const interruptions = (await predict(before, after, NOW)).effects.filter(({ interrupts }) => interrupts);
    const unexplained = interruptions.filter(({ cause, reason }) => JARGON.test(cause ?? reason ?? 'unrunnable'));
    t.same(unexplained, [], `${file}: ${edit}`);
    count += interruptions.length;
  }
  t.ok(count > 100, `${count} interruptions`);
});

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { validateConfigured } from '../../../cib/schema/validate.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { bench } from '../../shell/harness.js';

const START = `<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
<configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
${[...'abc'].map((id) => `<primitive id="${id}" class="lsb" type="${id}"/>`).join('')}
</resources><constraints/></configuration><status/></cib>`;

const COMMANDS = /^(?:delete|rename|set|modgroup|monitor|upgrade|xpath) /;

/**
 * A CIB after steps that are separated by semicolons. A statement replaces the object of its id.
 * @param cib by default, the nodes n1 and n2 and the resources a, b and c
 */
export async function edited(directory: string, steps: string, cib?: Element): Promise<Element> {
  const shell = bench(directory, { cib: cib ? serialize(cib) : START, options: { force: true } });
  const file = join(directory, 'statement');
  for (const step of steps.split('; ').filter(Boolean)) {
    writeFileSync(file, step);
    const line = step.startsWith('resource ')
      ? step
      : `configure ${COMMANDS.test(step) ? step : `load update ${file}`}`;
    assert(await shell.run(line), `${step}: ${shell.output()}`);
  }
  return parseXml(shell.saved());
}

const UNCHANGED = /^(?:node \d: n\d|primitive ([abc]) lsb:\1)$/;

/** A valid CIB in crm syntax on one line, without the objects that are as at the start. */
export async function shown(directory: string, cib: Element): Promise<string> {
  assert.deepEqual(await validateConfigured(cib), []);
  const shell = bench(directory, { cib: serialize(cib) });
  await shell.run('configure show');
  const statements = shell
    .stdout()
    .replaceAll(/ \\\n\s*/g, ' ')
    .trim()
    .split('\n');
  const missing = [...'abc'].filter((id) => !cib.some((element) => element.name === 'primitive' && element.id === id));
  return [...missing.map((id) => `no ${id}`), ...statements.filter((line) => !UNCHANGED.test(line))].join('; ');
}

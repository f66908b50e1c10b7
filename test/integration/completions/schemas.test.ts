import { spawnSync } from 'node:child_process';
import t from 'tap';
import { validateConfigured } from '../../../cib/schema/validate.js';
import { VERSIONS } from '../../../cib/schema/versions.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schemaFiles } from '../../../completions/schemas.js';
import { cibText } from '../../cib/schema/example.js';
import { FEATURES } from '../../cib/schema/features.js';

const CASES = [
  ...FEATURES,
  { name: 'a missing resource', section: 'constraints', xml: '<rsc_location id="l" rsc="db" node="n" score="1"/>' },
  { name: 'a duplicate id', section: 'resources', xml: '<primitive id="vip" class="lsb" type="x"/>' },
  { name: 'an unknown attribute', section: 'resources', xml: '<primitive id="p" class="lsb" type="x" size="1"/>' },
  { name: 'an invalid score', section: 'constraints', xml: '<rsc_location id="l" rsc="vip" node="n" score="1.5"/>' },
] as const;

const skip = spawnSync('xmllint', ['--version']).status !== 0 && 'needs xmllint';

for (const version of VERSIONS) {
  t.test(`xmllint with the file for ${version} agrees with our validator`, { skip }, async (t) => {
    const cibs = CASES.map(({ section, xml }) => cibText(version, { [section]: xml }));
    const files = Object.fromEntries(cibs.map((text, index) => [`${index}.xml`, text]));
    const name = version === VERSIONS.at(-1) ? 'pacemaker.rng' : `pacemaker-${version}.rng`;
    const cwd = t.testdir({ ...files, [name]: schemaFiles()[name] as string });
    const args = ['--noout', '--relaxng', name, ...Object.keys(files)];
    const verdicts = spawnSync('xmllint', args, { cwd, encoding: 'utf8' }).stderr.split('\n');
    const expected: string[] = [];
    for (const [index, text] of cibs.entries()) {
      const isValid = (await validateConfigured(parseXml(text))).length === 0;
      expected.push(`${index}.xml ${isValid ? 'validates' : 'fails to validate'}`);
    }
    t.same(
      verdicts.filter((line) => /^\d+\.xml /.test(line)),
      expected,
    );
    t.match(expected.join('\n'), /validates\n.*fails/s, 'both verdicts occur');
  });
}

t.test('a style sheet leads to each major version', async (t) => {
  const sheets = Object.keys(schemaFiles()).filter((name) => name.endsWith('.xsl'));
  t.same(sheets, ['upgrade-1.3.xsl', 'upgrade-2.10.xsl', 'upgrade-3.10.xsl']);
});

import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { clusterFindings } from '../../../../lib/editing/checks/scheduler.js';

const primitive = (id: string, name: string, value: string): string =>
  `<primitive id="${id}" class="lsb" type="x"><meta_attributes id="${id}-meta">
    <nvpair id="${id}-${name}" name="${name}" value="${value}"/>
  </meta_attributes></primitive>`;

t.test('deprecations are marked, and no other finding is', async (t) => {
  const cib = parseXml(`<cib validate-with="none" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config/><nodes/>
    <resources>
      ${primitive('a', 'target-role', 'default')}
      ${primitive('b', 'is-managed', 'default')}
      ${primitive('c', 'priority', '#default')}
      ${primitive('d', 'target-role', 'is deprecated')}
    </resources>
    <constraints><rsc_order id="o" first="a" then="b" score="0"/></constraints>
  </configuration><status/></cib>`);
  const findings = await clusterFindings(cib, 0);
  t.match(
    findings
      .filter(({ code }) => code === 'deprecated')
      .map(({ text }) => text)
      .sort(),
    [/'score' in rsc_order/, /setting is-managed/, /'#default'/, /setting target-role/, /validate-with='none'/],
  );
  t.same(
    findings.filter(({ text, code }) => text.startsWith('Support for') !== (code === 'deprecated')),
    [],
  );
  t.ok(
    findings.some(({ text }) => text.includes("'is deprecated'")),
    'an error that quotes those words',
  );
});

t.test("a constraint on a clone's primitive", async (t) => {
  const textsFor = async (isUnique: boolean, wrap = (xml: string) => xml, named = 'p'): Promise<string[]> => {
    const cib = parseXml(`<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
      <crm_config/><nodes/>
      <resources><clone id="c">
        <meta_attributes id="m"><nvpair id="u" name="globally-unique" value="${isUnique}"/></meta_attributes>
        ${wrap('<primitive id="p" class="ocf" provider="x" type="y"/>')}
      </clone></resources>
      <constraints><rsc_location id="l" rsc="${named}" node="n1" score="1"/></constraints>
    </configuration><status/></cib>`);
    const findings = await clusterFindings(cib, 0);
    return findings.filter(({ code }) => code === 'constraint-ignored').map(({ level, text }) => `${level} ${text}`);
  };
  t.strictSame(await textsFor(false), [
    'error l: the cluster ignores this constraint whenever p has no operation history; name c instead',
  ]);
  t.strictSame(await textsFor(false, (xml) => `<group id="g">${xml}</group>`, 'g'), [
    'error l: the cluster ignores this constraint whenever g has no operation history; name c instead',
  ]);
  t.match((await textsFor(true)).at(-1), /^error Ignoring constraint 'l'/, 'never applies to a unique clone');
});

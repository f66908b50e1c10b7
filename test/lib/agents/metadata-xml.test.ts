import t from 'tap';
import { readTraits } from '../../../daemon/controller/operations/traits.js';
import { parseAgentXml } from '../../../lib/agents/metadata-xml.js';
import { parseMetadata } from '../../../lib/agents/parse-metadata.js';

const agent = (description = '[a]', attributes = 'name="key" private="1"'): string =>
  `<resource-agent><longdesc>${description}</longdesc><parameters><parameter ${attributes}/></parameters></resource-agent>`;

const CASES: readonly (readonly [text: string, description?: string])[] = [
  [`\n<?xml version="1.0"?>\n${agent()}`],
  [`\uFEFF \r\n<?xml version="1.0"?>\r\n${agent()}\r\n`],
  [`<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">${agent()}`],
  [`<!DOCTYPE resource-agent [\n<!ENTITY x "y">\n] >${agent('&x;')}`, '&x;'],
  [agent('a & b &lt;\x1b<![CDATA[&]]>'), 'a & b <&'],
  [agent('[a]', 'name=key private=1')],
  [agent('[a]', `name="key"private='1' default="<none>" unique`)],
  [agent('[a]', 'name=key default=/run/a=b private=1 xml:lang=en x:y=z')],
  [`\uFEFF${agent('&nbsp; ]]> <![CDATA[<a b=c>]]>')}`, '&nbsp; ]]> <a b=c>'],
  [agent('1 < 2, <root@host>'), '1 < 2, <root@host>'],
  [agent('a <= 10, <<, <"b", <=>, <![CDATA[<=]]>'), 'a <= 10, <<, <"b", <=>, <='],
  [agent('[a]', 'name=key private=1 :a="1" b:="2" c:d:e="3" f\u2028g="4"')],
  [agent('[a]', '="x" name=key private=1')],
  [agent('[a]', 'name=key default=a]]>b private=1')],
];

t.test('commands and daemons read the same sloppy metadata', async (t) => {
  for (const [text, description = '[a]'] of CASES) {
    t.equal(parseMetadata(text).long, description);
    t.same(readTraits(text).secret, ['key']);
  }
});

t.test('truncated metadata is refused', async (t) => {
  for (const text of ['', agent().slice(0, -5)]) t.throws(() => parseAgentXml(text), { code: 'bad_xml' });
});

t.test('a malformed parameter is not dropped', async (t) => {
  t.throws(() => parseAgentXml(agent('[a]', 'name="key" "private"')), { code: 'bad_xml' });
});

import t from 'tap';
import { mentionsOf, retarget, targetsOf } from '../../../cib/references/names.js';
import { identifiersIn } from '../../../cib/schema/identifiers.js';
import { VERSIONS } from '../../../cib/schema/versions.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';

t.test('every IDREF attribute of every schema can be read and rewritten', async (t) => {
  const places = new Set(
    VERSIONS.flatMap((version) =>
      [...identifiersIn(version)].flatMap(([name, { references }]) => references.map((each) => `${name} ${each}`)),
    ),
  );
  t.ok(places.has('rsc_order then') && places.has('deny ref'), 'the schemas list their references');
  for (const place of places) {
    const [name = '', attribute = ''] = place.split(' ');
    const element = new Element(name, { [attribute]: 'old' });
    const targets = targetsOf(element);
    retarget(element, 'old', 'new');
    t.same([targets, element.get(attribute)], [['old'], 'new'], place);
  }
});

t.test('a name of another namespace is not a mention', async (t) => {
  const mentions = (xml: string): string[] => [...parseXml(xml).walk()].flatMap(mentionsOf);
  const set = '<instance_attributes><nvpair name="master-ip" value="1"/></instance_attributes>';
  t.same(mentions(`<node>${set}</node>`), ['ip'], 'a promotion score');
  t.same(mentions(`<primitive>${set}</primitive>`), [], "an agent's parameter");
  t.same(mentions(`<acl_permission xpath="//acl_group[@id='admins']"/>`), [], 'an ACL group');
});

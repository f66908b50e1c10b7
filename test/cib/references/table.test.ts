import t from 'tap';
import { retarget, targetsOf } from '../../../cib/references/names.js';
import { identifiersIn } from '../../../cib/schema/identifiers.js';
import { VERSIONS } from '../../../cib/schema/versions.js';
import { Element } from '../../../cib/xml/element.js';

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

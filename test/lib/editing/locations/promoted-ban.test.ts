import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { constraintFor } from '../../../../lib/editing/locations/constrain.js';

const IDS = { constraint: 'c', rule: 'r', expression: 'e', lifetime: 'l' };

t.test(
  'a ban of the promoted role with a lifetime has the role on its rule, where the scheduler reads it',
  async (t) => {
    const ban = (promoted: boolean) => {
      const preference = { resource: 'dbs', node: 'n1', until: '2100-01-01', promoted };
      return serialize(constraintFor(parseXml('<cib validate-with="pacemaker-4.0"/>'), preference, IDS, '-INFINITY'));
    };
    t.match(ban(true), /<rule [^>]*role="Promoted"/);
    t.notMatch(ban(false), /<rule [^>]*role=/);
  },
);

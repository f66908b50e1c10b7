import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { assess } from '../../../lib/health/assess.js';
import { primitive } from '../../harness/cib.js';
import { cibFor, factsFor, took } from './clusters.js';

t.test("a disabled stop's timeout still applies, so the fix edits that operation", async (t) => {
  const fixes = (timeout: string) => {
    const op = `<op id="web-stop" name="stop" interval="0" timeout="${timeout}" enabled="false"/>`;
    const variation = {
      resources: primitive('web', `<operations>${op}</operations>`),
      facts: { durations: [took('web', 'stop', 45_000)] },
    };
    return assess(parseXml(cibFor(variation)), factsFor(variation), Date.UTC(2026, 0, 1), undefined)
      .filter(({ code }) => code?.startsWith('operation-timeout'))
      .map(({ fix }) => fix);
  };
  t.same(fixes('30s'), ['crm configure set web.stop.timeout 90s']);
  t.same(fixes('90s'), []);
});

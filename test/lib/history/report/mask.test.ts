import t from 'tap';
import { DEFAULT_RULES, maskFor } from '../../../../lib/history/report/mask.js';

const maskOf = (value: string) => maskFor(DEFAULT_RULES, `<nvpair id="a-password" name="password" value="${value}"/>`);

t.test('a secret is masked after its name in any XML', async (t) => {
  for (const line of [
    `cibadmin -M -X '<nvpair id="a-password" value="hunter"/>'`,
    '<attributes password="hunter"/>',
    '<failure exitreason="password hunter is wrong"/>',
    'new password: <change-attr name="value" value="hunter"/>',
  ])
    t.equal(maskOf('hunter').hide(line), line.replace('hunter', '******'));
});

t.test('a secret is masked as crm syntax quotes it', async (t) => {
  t.equal(maskOf('a&quot;b\\c').hide('params password="a\\"b\\c"'), 'params password="******"');
});

import { DOMParser } from '@xmldom/xmldom';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { maskOf, programOf } from '../../../lib/live-test/mask.js';
import { reportPage } from '../../../lib/live-test/page.js';
import { probeResult } from '../../../lib/live-test/probe.js';

t.test('every text of the report stays text', async (t) => {
  const pageWith = (text: string) => {
    const time = '2026-01-01T00:00:00.000Z';
    const base = { name: text, file: text, line: 1, node: text, passed: false, assumptions: [], failures: [] };
    const failed = {
      ...base,
      failures: [{ line: 2, statement: text, problem: text }],
      needsOperator: text,
      downtimes: [{ event: text, resource: text, change: text }],
      timeline: [{ time, source: 'cluster' as const, text, failed: true }],
    };
    const page = reportPage({
      cluster: text,
      file: text,
      operator: text,
      node: text,
      revision: text,
      probe: text,
      warnings: [text],
      start: time,
      end: time,
      versions: [{ node: text, text }],
      verdict: 'failed',
      results: [failed, { ...base, skipped: text }],
    });
    const document = new DOMParser().parseFromString(page, 'text/html');
    return {
      tags: [...document.getElementsByTagName('*')].map(({ tagName }) => tagName),
      text: document.documentElement?.textContent,
    };
  };
  const hostile = '</title></td><script>x("&amp;")</script><!--';
  const plain = pageWith('WORD');
  t.same(pageWith(hostile), { tags: plain.tags, text: plain.text?.replaceAll('WORD', hostile) });
});

t.test('secrets are masked wherever an agent or a probe quotes them', async (t) => {
  const cib = parseXml(
    '<cib><nvpair name="passwd" value="s3&amp;cret"/><nvpair name="pin" value="987654"/>' +
      '<primitive id="db"><set><nvpair name="key" value="lrm://"/></set></primitive></cib>',
  );
  const mask = maskOf(
    cib,
    { PCMK_secrets_dir: t.testdir({ db: { key: 'db-key-value' } }) },
    /^pin$/,
    'PGPASSWORD=hunter22 psql',
  );
  t.equal(mask('wrong db-key-value'), 'wrong ******');
  t.equal(
    mask('login s3&cret, 987654 or hunter22\u001b\nat pg://u:other@h'),
    'login ******, ****** or ****** at pg://u:******@h',
  );
});

t.test('the bounds of an outage that the probe saw contain its true length', async (t) => {
  for (let down = 130; down < 1000; down += 170)
    for (const length of [400, 1010, 7000]) {
      const samples = Array.from({ length: 40 }, (_, at) => {
        const checked = 250 * at + ((37 * at) % 100);
        return {
          start: 250 * at,
          end: 250 * at + 100,
          problem: checked >= down && checked < down + length ? 'fails' : undefined,
        };
      });
      const [{ atLeast = Number.NaN, atMost = Number.NaN } = {}, other] = probeResult(samples).outages;
      t.ok(
        !other && atLeast <= length / 1000 && length / 1000 <= atMost && atMost - atLeast < 0.71,
        `${down}+${length}`,
      );
    }
  t.equal(
    probeResult([
      { start: 0, end: 1, problem: undefined },
      { start: 2, end: 3, problem: 'fails' },
    ]).outages[0]?.atMost,
    undefined,
  );
});

t.test('only the program of a probe is reported', async (t) => {
  for (const command of ['mysql -pS', 'A="x S y" B=\'x S y\' C=x\\ S mysql -e S', ' mysql'])
    t.equal(programOf(command), 'mysql', command);
  t.equal(programOf('A=$(echo S x) mysql'), 'sh');
});

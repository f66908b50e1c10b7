/** A colleague who does not know the cluster repairs each classic outage with `why`. See docs/design/outages.md. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { loadEngine } from '../../../cib/xpath/select.js';
import { matchGolden } from '../../harness/golden.js';
import { repository } from '../../harness/repository.js';
import { replay } from './transcript.js';

const MIN_OUTAGES = 40;
const MIN_FIXES = 36;

const directory = join(repository(import.meta.dirname), 'test', 'golden', 'outages');
const transcripts = readdirSync(directory).map((name) => ({ name, text: readFileSync(join(directory, name), 'utf8') }));

for (const { name, text } of transcripts)
  t.test(name, { timeout: 0 }, async (t) => {
    await loadEngine();
    const replayed = await replay(text);
    t.same(replayed.match(/FAULT: .*/g) ?? [], [], 'the service runs again');
    t.match(text, /^= \S+ (?:runs|is promoted)$/m, 'that is demanded');
    matchGolden(t, join('outages', name), replayed);
  });

t.test('nearly all outages have a Fix', async (t) => {
  t.ok(transcripts.length >= MIN_OUTAGES);
  t.ok(transcripts.filter(({ text }) => /^= type the Fix$/m.test(text)).length >= MIN_FIXES);
});

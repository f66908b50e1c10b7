import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { paragraphs, table } from '../../../completions/markdown.js';
import { referencePages } from '../../../completions/reference.js';
import { CHECKOUT, readPage } from '../../harness/examples.js';

t.test('docs/reference/ is current; `npm run reference` rewrites it', async (t) => {
  for (const [name, text] of Object.entries(await referencePages()))
    t.ok(readPage(`docs/reference/${name}`) === text, name);
});

t.test('help text stays text', async (t) => {
  t.same(paragraphs('Use <id> or `<id>`, *:\n  a <b>\n\n#uname'), [
    'Use \\<id> or `<id>`, \\*:',
    '```text\na <b>\n```',
    '\\#uname',
  ]);
  t.equal(table(['A'], [['x|y\n z']]), '| A |\n|---|\n| x\\|y z |');
});

t.test('links between pages lead somewhere', async (t) => {
  const manual = readdirSync(join(CHECKOUT, 'docs'), { recursive: true }).map((name) => `docs/${name}`);
  const prose = (page: string): string => readPage(page).replace(/^```.*?^```/gms, '');
  const anchors = (page: string): string[] =>
    [...prose(page).matchAll(/^#+ (.*)/gm)].map(([, title = '']) =>
      title
        .toLowerCase()
        .replace(/[^\w -]/g, '')
        .replaceAll(' ', '-'),
    );
  const broken = [...readdirSync(CHECKOUT), ...manual]
    .filter((page) => page.endsWith('.md'))
    .flatMap((page) =>
      [...prose(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)].flatMap(([link, file, anchor]) => {
        const target = file ? join(dirname(page), file) : page;
        return existsSync(join(CHECKOUT, target)) && (!anchor || anchors(target).includes(anchor))
          ? []
          : `${page}: ${link}`;
      }),
    );
  t.same(broken, []);
});

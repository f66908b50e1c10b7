/** Text reaches the CIB unchanged by every route, or is refused with its line. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../harness/cib.js';
import { built } from '../../harness/crm.js';

const HOME = t.testdir();
const CIB_file = join(HOME, 'cib.xml');
const STATEMENT = 'property cluster-name=café';
const PROPERTY =
  '<cluster_property_set id="o"><nvpair id="n" name="cluster-name" value="café"/></cluster_property_set>';

const server = createServer((_, response) => response.end(readFileSync(join(HOME, 'served'))));
await once(server.listen(0, '127.0.0.1'), 'listening');
t.teardown(() => server.close());
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

const ROUTES: Record<string, [file: string, text: string, line: string]> = {
  'a file': ['given', STATEMENT, 'crm --force configure load update given'],
  'a URL': ['served', STATEMENT, `crm --force configure load update ${url}`],
  'a template': [
    '.config/crm/crmconf/t',
    `%pfx t\n%required\n%generate\n${STATEMENT}`,
    'crm --force configure template apply update t',
  ],
  'a cluster script': [
    '.config/crm/scripts/s/main.yml',
    `version: 2.2\nactions:\n  - cib: ${STATEMENT}`,
    `crm --force script run s nodes=${hostname()}`,
  ],
  'cib-push': ['pushed', cibWith({ crm_config: PROPERTY }), `pcs -f ${CIB_file} cluster cib-push pushed --config`],
};

function run(line: string): Promise<string> {
  const [name = '', ...words] = line.split(' ');
  const [program, ...args] = built(name);
  const options = { cwd: HOME, env: { PATH: process.env['PATH'], HOME, CIB_file } };
  return new Promise((resolve) => execFile(program, [...args, ...words], options, (_, __, stderr) => resolve(stderr)));
}

for (const [route, [name, text, line]] of Object.entries(ROUTES))
  t.test(route, async (t) => {
    const file = join(HOME, name);
    mkdirSync(dirname(file), { recursive: true });
    for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), Buffer.from(`\ufeff${text}`, 'utf16le')]) {
      writeFileSync(CIB_file, cibWith({}));
      writeFileSync(file, bytes);
      const stderr = await run(line);
      t.match(readFileSync(CIB_file, 'utf8'), 'value="café"', stderr);
    }
    writeFileSync(CIB_file, cibWith({}));
    writeFileSync(file, Buffer.from(text, 'latin1'));
    t.match(await run(line), /:\d: .*the text is not valid UTF-8/);
    t.equal(readFileSync(CIB_file, 'utf8'), cibWith({}));
  });

/** `--host` costs a local command only the reading of that option. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../harness/cib.js';
import { MAIN } from '../../harness/crm.js';

const HOOKS = `import { writeSync } from 'node:fs';
export function load(url, context, next) {
  writeSync(2, 'LOADED ' + url + '\\n');
  return next(url, context);
}`;

const SCRIPT = 'status\nconfigure show\nconfigure property stonith-enabled=false\n';

t.test('a local command loads no code of the connection', async (t) => {
  const directory = t.testdir({
    'cib.xml': cibWith({}),
    'hooks.mjs': HOOKS,
    'register.mjs': "import { register } from 'node:module'; register('./hooks.mjs', import.meta.url);",
  });
  const args = ['--import', join(directory, 'register.mjs'), MAIN, 'crm', '-f', '-'];
  const env = { HOME: directory, CIB_file: join(directory, 'cib.xml') };
  const { status, stderr } = spawnSync(process.execPath, args, { env, input: SCRIPT, encoding: 'utf8' });
  t.equal(status, 0);
  t.same(stderr.match(/(?<=^LOADED .*\/js\/)(?:lib|shell)\/remote\/.*/gm), ['shell/remote/destination.js']);
});

/** The start condition of docs/recipes/postgresql.md, for every state of a data directory. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { readPage } from '../../harness/examples.js';

const [, GUARD = ''] =
  /postgresql-not-crashed <<'END'\n(.*?)^END$/ms.exec(readPage('docs/recipes/postgresql.md')) ?? [];

/** Stand-ins for PostgreSQL's programs. Files in the data directory hold their state. */
const PROGRAMS = {
  runuser: 'shift 3; exec "$@"',
  pg_controldata: 'state=$(cat "$1/state") && echo "Database cluster state:               $state"',
  pg_ctl: `case $3 in
    status) test -e "$2/running" ;;
    start) test ! -e "$2/full" && touch "$2/running" && test ! -e "$2/slow" ;;
    stop) rm "$2/running" && echo 'shut down in recovery' > "$2/state" ;;
  esac`,
};

/** @param files further files in the data directory */
function admits(t: Test, state: string | undefined, ...files: string[]): boolean {
  const directory = t.testdir({ data: {} });
  const bin = join(directory, 'bin');
  const data = join(directory, 'data');
  mkdirSync(bin);
  for (const [name, script] of Object.entries(PROGRAMS))
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  if (state !== undefined) writeFileSync(join(data, 'state'), state);
  for (const name of files) writeFileSync(join(data, name), '');
  const script = GUARD.replace('/var/lib/postgresql/15/main', data).replace('/usr/lib/postgresql/15/bin', bin);
  const { status, stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
  // systemd takes 255 for a failure of the unit, and not for an unmet condition.
  if (status !== 0) t.match({ status, stdout }, { status: 1, stdout: /copy the database again/ });
  return status === 0;
}

t.test('only a node whose database is known to be safe may join', async (t) => {
  for (const state of ['shut down', 'shut down in recovery', 'in archive recovery']) t.ok(admits(t, state), state);
  t.ok(admits(t, 'in production', 'running'), 'the server runs');
  t.ok(admits(t, 'in production', 'backup_label'), 'a fresh copy');
  for (const state of [
    'in production',
    'shutting down',
    'in crash recovery',
    'starting up',
    'unrecognized status code',
  ])
    t.notOk(admits(t, state), state);
  t.ok(admits(t, 'in archive recovery', 'slow'), 'a standby whose recovery outlasts the wait of pg_ctl');
  t.notOk(admits(t, 'in archive recovery', 'full'), 'a standby that cannot recover');
  t.notOk(admits(t, undefined, 'backup_label'), 'an unfinished copy');
  t.notOk(admits(t, undefined), 'no database');
});

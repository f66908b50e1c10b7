import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { beginHold } from '../../../daemon/launcher/hold.js';

t.test("the programs of the hold's unit have absolute paths, which systemd 239 requires", async (t) => {
  const directory = t.testdir();
  writeFileSync(join(directory, 'systemd-run'), '#!/bin/sh\nprintf "%s\\n" "$@" >"$0.args"', { mode: 0o755 });
  const { PATH } = process.env;
  process.env['PATH'] = directory;
  t.teardown(() => void Object.assign(process.env, { PATH }));
  t.ok(await beginHold(() => {}));
  const programs = readFileSync(join(directory, 'systemd-run.args'), 'utf8').match(/(?<=^--property=Exec\w+=)\S+/gm);
  t.same(
    programs?.map((program) => /^-?\//.test(program)),
    [true],
  );
});

import t from 'tap';
import { generatedFiles } from '../../../completions/main.js';
import { allOptions } from '../../../lib/command/help.js';
import { TOOLS } from '../../../tools/registry.js';

for (const [name, load] of Object.entries(TOOLS)) {
  t.test(name, async (t) => {
    const command = await load();
    t.equal(command.name, name, 'is registered under its own name');
    const page = generatedFiles(command)[`man/man8/${name}.8`];
    const listed = Object.entries(allOptions(command)).filter(([, spec]) => !spec.hidden && !spec.deprecated);
    for (const [option] of listed) t.ok(page?.includes(option.replaceAll('-', '\\-')), `its man page has --${option}`);
  });
}

import t from 'tap';
import type { CibError } from '../../../cib/result/error.js';
import { TableWriter } from '../../../daemon/director/writer.js';
import { readCommand } from '../../../lib/ipvs/commands.js';
import { changeTable, type Table, type TableChange } from '../../../lib/ipvs/table.js';

t.test(
  'changes of a service go together, a failure stays with its service, and what is read is not stale',
  async (t) => {
    let table: Table = [];
    const calls: number[] = [];
    const failures: CibError[] = [];
    const meanwhile = ['-a -f 1 -r 10.0.0.2'];
    const engine = {
      async apply(changes: readonly TableChange[]) {
        calls.push(changes.length);
        table = changes.reduce(changeTable, table);
      },
      async read() {
        meanwhile.splice(0).forEach(write);
        return table;
      },
    };
    const writer = new TableWriter(engine, (error) => failures.push(error));
    const write = (line: string): void => writer.write([readCommand(line.split(' '))]);
    ['-A -f 1', '-D -f 2', '-a -f 1 -r 10.0.0.1'].forEach(write);
    await writer.read(([service]) => t.equal(service?.servers.length, 2));
    t.same(calls, [2, 1, 1]);
    t.match(failures, [{ code: 'ENOENT' }]);
  },
);

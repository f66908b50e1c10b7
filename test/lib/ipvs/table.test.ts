import t from 'tap';
import { readCommand, writeCommand } from '../../../lib/ipvs/commands.js';
import { changesBetween, changeTable, type Table } from '../../../lib/ipvs/table.js';
import { fc } from '../../harness/property.js';
import { inOrder, tables } from './tables.js';

t.test('the changes between two tables lead from one to the other, also as commands', async () => {
  fc.assert(
    fc.property(tables, tables, (from, to) => {
      const changes = changesBetween(from, to).map((change) => readCommand(writeCommand(change)));
      const there = changes.reduce<Table>(changeTable, from);
      return inOrder(there) === inOrder(to) && changesBetween(there, to).length === 0;
    }),
  );
});

t.test('command lines are read as ipvsadm does', async (t) => {
  const rows: [line: string, same: string][] = [
    ['-A -t 10.0.0.1:80', '-A -t 10.0.0.1:80 -s wlc'],
    ['--add-service --tcp-service=10.0.0.1:80 --persistent -s rr', '-A -t 10.0.0.1:80 -s rr -p 360'],
    ['-a -t 10.0.0.1:80 -r 10.0.0.2', '-a -t 10.0.0.1:80 -r 10.0.0.2:80 -g -w 1'],
    ['-a -t 10.0.0.1:80 -r 10.0.0.2:8080 -m -w 5', '-a -t 10.0.0.1:80 -r 10.0.0.2:8080 -m -w 5'],
    ['-e -t 10.0.0.1:80 -r 10.0.0.2:8080 -i', '-e -t 10.0.0.1:80 -r 10.0.0.2:80 -i -w 1'],
    ['-D -f 5 -6', '-D -f 5 -6'],
    ['-d -u [2001:db8::1]:53 -r [2001:db8::2]:53', '-d -u [2001:db8::1]:53 -r [2001:db8::2]:53'],
  ];
  for (const [line, same] of rows) t.equal(writeCommand(readCommand(line.split(' '))).join(' '), same, line);
  for (const line of ['-A', '-A -t www:80', '-A -f 0', '-a -t 10.0.0.1:80', '-A -D -t 10.0.0.1:80', '-A -t'])
    t.throws(() => readCommand(line.split(' ')), { code: 'EINVAL' }, line);
});

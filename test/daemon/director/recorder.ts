import { once } from 'node:events';
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { readCommand, writeTable } from '../../../lib/ipvs/commands.js';
import { changeTable, type Table } from '../../../lib/ipvs/table.js';
import { ipvsadm } from '../../../tools/ipvsadm/main.js';

/** A fake of `ipvsadm` and the kernel. It keeps a table and records the commands. */
export class Recorder {
  table: Table = [];
  readonly commands: string[] = [];

  /** Install an `ipvsadm` that forwards its calls to this process. */
  async install(folder: string): Promise<void> {
    const server = createServer((socket) => this.serve(socket));
    server.listen(0, '127.0.0.1').unref();
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const script = `#!/bin/bash
exec 3<>/dev/tcp/127.0.0.1/${port}
echo "$*" >&3
[ "$1" = -R ] && cat >&3
echo . >&3
read -r status <&3
cat <&3
exit $status
`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/ipvsadm`, script);
    chmodSync(`${folder}/ipvsadm`, 0o755);
  }

  private serve(socket: Socket): void {
    let text = '';
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      text += chunk;
      if (!/(?:^|\n)\.\n$/.test(text)) return;
      const [order = '', ...lines] = text.split('\n').slice(0, -2);
      try {
        socket.end(`0\n${this.carryOut(order, lines)}`);
      } catch (error) {
        socket.end(`1\n${(error as Error).message}\n`);
      }
    });
  }

  private carryOut(order: string, lines: readonly string[]): string {
    if (/^-S/.test(order)) return `${this.text}\n`;
    if (/^-L/.test(order)) {
      const view = order.includes('--thresholds') ? 'thresholds' : 'connections';
      return ipvsadm.render.text({ table: this.table, traffic: {}, view }, {} as never);
    }
    for (const line of order === '-R' ? lines : [order]) {
      this.commands.push(line);
      this.table = changeTable(this.table, readCommand(line.trim().split(/\s+/)));
    }
    return '';
  }

  /** The table, in canonical order. */
  get text(): string {
    return writeTable(this.table)
      .map((words) => words.join(' '))
      .toSorted()
      .join('\n');
  }
}

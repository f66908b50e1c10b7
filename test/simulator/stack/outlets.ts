/** The fence devices of a host's two power supplies. */
export const OUTLETS: readonly string[] = ['pdu1', 'pdu2'];

/** Switched power outlets. A host runs as long as one of its outlets is on. */
export class Outlets {
  private readonly off = new Set<string>();

  isDark(host: string): boolean {
    return OUTLETS.every((outlet) => this.off.has(`${host} ${outlet}`));
  }

  /** @returns whether the host loses power by this action of any device */
  switch(device: string, action: string, host: string): boolean {
    if (!OUTLETS.includes(device)) return action !== 'on';
    const wasDark = this.isDark(host);
    if (action !== 'on') this.off.add(`${host} ${device}`);
    const isDark = this.isDark(host);
    if (action !== 'off') this.off.delete(`${host} ${device}`);
    return isDark && !wasDark;
  }

  /** An operator switches a dark host on. */
  restore(host: string): void {
    if (this.isDark(host)) for (const outlet of OUTLETS) this.off.delete(`${host} ${outlet}`);
  }
}

import t from 'tap';
import { watchdogNodes } from '../../../cib/options/watchdog.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { readConfiguration } from '../../../lib/fencing/configuration.js';
import { cibWith } from '../../harness/cib.js';

const hosts = (id: string, value: string): string =>
  `<instance_attributes id="${id}"><nvpair id="${id}-list" name="pcmk_host_list" value="${value}"/></instance_attributes>`;

t.test('the host list of the watchdog device may be inherited or referenced', async (t) => {
  const agent = 'class="stonith" type="fence_watchdog"';
  const template = `<template id="base" ${agent}>${hosts('shared', 'n1')}</template>`;
  for (const [device, expected] of [
    ['<primitive id="watchdog" template="base"/>', 'n1'],
    [`<primitive id="watchdog" template="base">${hosts('own', 'n2')}</primitive>`, 'n2'],
    [`<primitive id="watchdog" ${agent}><instance_attributes id-ref="shared"/></primitive>`, 'n1'],
    [
      `<primitive id="watchdog" ${agent}><instance_attributes id="own"><nvpair id-ref="shared-list"/></instance_attributes></primitive>`,
      'n1',
    ],
    [
      `<primitive id="watchdog" ${agent}>${hosts('first', 'n2').replace('>', ' score="1">')}${hosts('overridden', 'n3')}</primitive>`,
      'n2',
    ],
    [`<clone id="all">${hosts('own', 'n2')}<primitive id="watchdog" ${agent}/></clone>`, 'n2'],
  ] as const)
    t.same(watchdogNodes(parseXml(`<resources>${template}${device}</resources>`)), [expected], device);
});

t.test('the fencer reads the forms of schema 3, which it does not upgrade', async (t) => {
  const resources = `<primitive id="ipmi" class="stonith" type="fence_ipmilan"><instance_attributes id="set">
    <nvpair id="host" name="plug" value="n2"/><nvpair id-ref="host" name="pcmk_host_list"/>
    </instance_attributes></primitive>`;
  const ban = (node: string): string =>
    `<rule id="not-${node}" score="-INFINITY"><expression id="is-${node}" attribute="#uname" operation="eq" value="${node}"/></rule>`;
  const constraints = `<rsc_location id="bans" rsc="ipmi">${ban('n2')}${ban('n3')}</rsc_location>`;
  const cib = parseXml(cibWith({ resources, constraints })).set('validate-with', 'pacemaker-3.9');
  const devicesOn = (node: string) =>
    readConfiguration(cib.clone(), { node, now: 0, watchdogSeconds: undefined }).devices;
  t.same(devicesOn('n1')[0]?.parameters, { plug: 'n2', pcmk_host_list: 'n2' }, 'a renamed reference');
  t.same(devicesOn('n3'), [], 'the second rule of a location');
});

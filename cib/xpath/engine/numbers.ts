/** Numbers as libxml2 reads and writes them. Unlike the standard, it knows exponents. */

const NUMBER = /^[ \t\r\n]*(-?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([-+]?)(\d*))?[ \t\r\n]*$/;

/** Further digits of a fraction are ignored. */
const MAX_FRACTION_DIGITS = 20;
const SIGNIFICANT_DIGITS = 15;
const MAX_INT = 2 ** 31 - 1;

/** Unlike `**`, this gives the same result on every machine. */
const powerOfTen = (exponent: string | number): number => Number(`1e${exponent}`);

function integerOf(digits: string): number {
  let value = 0;
  for (const digit of digits) value = value * 10 + Number(digit);
  return value;
}

/** The parts are combined in libxml2's order, which decides the rounding. */
export function parseNumber(text: string): number {
  const [all, minus, whole = '', decimals, sign = '', exponent] = NUMBER.exec(text) ?? [];
  if (all === undefined) return Number.NaN;
  const fraction = decimals?.slice(0, decimals.search(/[1-9]|$/) + MAX_FRACTION_DIGITS) ?? '';
  const value = integerOf(whole) + integerOf(fraction) / powerOfTen(fraction.length);
  return (minus ? -value : value) * (exponent ? powerOfTen(sign + exponent) : 1);
}

const withoutTrailingZeros = (digits: string): string => digits.replace(/\.?0*$/, '');

export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (!Number.isFinite(value) || (Number.isInteger(value) && value >= -MAX_INT && value < MAX_INT)) return `${value}`;
  const [mantissa = '', exponent = ''] = value.toExponential(SIGNIFICANT_DIGITS - 1).split('e');
  if (size > 1e9 || size < 1e-5)
    return `${withoutTrailingZeros(mantissa)}e${exponent[0]}${exponent.slice(1).padStart(2, '0')}`;
  // The decimal logarithm, rounded towards zero.
  const [leading, power] = size.toExponential().split('e');
  const magnitude = Number(power) + (size < 1 && leading !== '1' ? 1 : 0);
  return withoutTrailingZeros(value.toFixed(SIGNIFICANT_DIGITS - magnitude - (magnitude > 0 ? 1 : 0)));
}

// The amounts of the scenes' order. The core knows whether it was charged, and has no prices.
import { BAHT } from '../../../ui/text/money.ts';

export const PRICE = `${BAHT}100`;

export const NOTHING = `${BAHT}0`;

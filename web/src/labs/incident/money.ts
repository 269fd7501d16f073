// How the drill writes an amount of money.
import { BAHT } from '../../ui/text/money.ts';

/** The core writes `499.00 THB`. Other currencies keep their code, by which the learner groups messages and names a fix. */
export const formatMoney = (amount: string): string => amount.replace(/^(\S+) THB$/, `${BAHT}$1`);

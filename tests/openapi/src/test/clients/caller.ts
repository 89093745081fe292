// Calls a node with the generated client, and prints a name and a value on each line.
import {
  Configuration, ProblemFromJSON, ResponseError, ShopTicketsApi, ShopTicketsSoldOutProblemFromJSON
} from './typescript-client';

declare const process: { env: Record<string, string> };

async function main() {
  const { NODE_URL, TOKEN } = process.env;
  // tag::call[]
  const tickets = new ShopTicketsApi(new Configuration({ basePath: `${NODE_URL}/rpc`, accessToken: TOKEN }));
  const book = (seats: number) => tickets.shopTicketsBook({
    shopTicketsBookArguments: {
      day: new Date(2026, 2, 14), seats, payment: { atType: 'Card', holder: 'Ada' }, note: null
    }
  });
  try {
    await book(5);
  } catch (error) {
    if (!(error instanceof ResponseError) || error.response.status !== 409) throw error;
    const problem = await error.response.json();
    if (problem.type !== 'shop/sold-out') throw error;
    console.log('available', ShopTicketsSoldOutProblemFromJSON(problem).details.available);
  }
  // end::call[]

  const ticket = await book(2);
  console.log('owner', ticket.owner);
  console.log('day', ticket.day.toDateString());
  console.log('bookedAt', ticket.bookedAt.toISOString());
  console.log('note', ticket.note);
  console.log('card', ticket.payment?.atType === 'Card' && `${ticket.payment.holder} ${ticket.payment.expires}`);
  console.log('number', ticket.number);
  console.log('exactNumber', ticket.exactNumber);
  console.log('foundByNumber', await tickets.shopTicketsFind({ shopTicketsFindArguments: { number: ticket.number } }));
  console.log('lastNumber', await tickets.shopTicketsLastNumber({ body: {}, rpcnetTimeout: 60000 }));
  console.log('stamp', await tickets.shopTicketsStamp({ shopTicketsStampArguments: { image: 'AQID' } }));

  const values = await tickets.shopTicketsEcho({
    shopTicketsEchoArguments: {
      values: { payments: [null, { atType: 'Voucher', code: 'v', remainder: { atType: 'Card', holder: 'Bob' } }] }
    }
  });
  console.log('payments', JSON.stringify(values?.payments));

  const stream = await tickets.shopTicketsPaymentsRaw({ shopTicketsPaymentsArguments: { count: 2 } });
  console.log('events', (await stream.raw.text()).match(/v-\d|complete/g)?.join());

  await new ShopTicketsApi(new Configuration({ basePath: `${NODE_URL}/rpc` }))
    .shopTicketsLastNumber({ body: {} })
    .catch(async (error: ResponseError) => console.log('withoutToken', ProblemFromJSON(await error.response.json()).status));
}

main();

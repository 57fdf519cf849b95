"""The banks of the month drill. The sandbox makes the payments, and these classes keep the accounts as real banks do."""
import dataclasses
import datetime
import uuid

DAY = datetime.timedelta(days=1)


def easter_sunday(year):
    golden, century = year % 19, year // 100
    epact = (19 * golden + century - century // 4 - (8 * century + 13) // 25 + 15) % 30
    full_moon = datetime.date(year, 3, 21) + DAY * (epact - (epact == 29 or (epact == 28 and golden > 10)))
    return full_moon + DAY * (7 - full_moon.isoweekday() % 7)


def is_business_day(day):
    return day.isoweekday() <= 5 and day != easter_sunday(day.year) + DAY


def next_business_day(day):
    return day + DAY if is_business_day(day + DAY) else next_business_day(day + DAY)


@dataclasses.dataclass
class Line:
    day: datetime.date
    amount: int  # It includes `fee`.
    reference: str
    owed: int = 0  # What it adds to the institution's debts to its customers.
    fee: int = 0
    is_fee: bool = False
    is_reversal: bool = False
    id: str = dataclasses.field(default_factory=lambda: uuid.uuid4().hex[:16].upper())

    def as_camt(self):
        charges = f'<Chrgs><TtlChrgsAndTaxAmt Ccy="XOF">{self.fee}</TtlChrgsAndTaxAmt></Chrgs>' if self.fee else ""
        code = "<BkTxCd><Prtry><Cd>NCHG</Cd></Prtry></BkTxCd>" if self.is_fee else ""
        return (f"<Ntry>{signed(self.amount)}<RvslInd>{str(self.is_reversal).lower()}</RvslInd><Sts><Cd>BOOK</Cd></Sts>"
                f"<BookgDt><Dt>{self.day}</Dt></BookgDt><AcctSvcrRef>{self.id}</AcctSvcrRef>{code}{charges}"
                f"<NtryDtls><TxDtls><Refs><EndToEndId>{self.reference}</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>")


def signed(amount):
    return f'<Amt Ccy="XOF">{abs(amount)}</Amt><CdtDbtInd>{"DBIT" if amount < 0 else "CRDT"}</CdtDbtInd>'


class BankAccount:
    """Its bank sends a statement for each day with a movement, and none for other days."""

    def __init__(self, account):
        self.account, self.lines, self.sent = account, [], set()

    def book(self, *terms, **more):
        line = Line(*terms, **more)
        assert line.day not in self.sent
        self.lines.append(line)

    def balance(self, day):
        return sum(one.amount for one in self.lines if one.day <= day)

    def owed(self, day):
        return sum(one.owed for one in self.lines if one.day <= day)

    def fees(self):
        return sum(one.fee - one.amount * one.is_fee for one in self.lines)

    def new_statements(self, today):
        for day in sorted({one.day for one in self.lines if one.day < today} - self.sent):
            self.sent.add(day)
            yield self.statement(day)

    def statement(self, day):
        def balance(code, amount):
            return f"<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp>{signed(amount)}<Dt><Dt>{day}</Dt></Dt></Bal>"

        number = self.account["external_id"]
        return (f"<Document><BkToCstmrStmt><GrpHdr><MsgId>{number}-{day}</MsgId></GrpHdr><Stmt><Id>{day}</Id>"
                f"<Acct><Id><Othr><Id>{number}</Id></Othr></Id><Ccy>XOF</Ccy></Acct>"
                f"{balance('OPBD', self.balance(day - DAY))}{balance('CLBD', self.balance(day))}"
                f"{''.join(one.as_camt() for one in self.lines if one.day == day)}</Stmt></BkToCstmrStmt></Document>")

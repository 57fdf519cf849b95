"""seeds.py FOLDER [READER] writes the inputs from which the fuzzer starts, for each parser of tests/fuzz/parsers.cpp,
or for one reader of statements."""
import io
import pathlib
import sys
import zipfile

PAYROLL = """sep=;
Paie de décembre;;
type_id;valeur_id;Nom;Net à payer (FCFA);Devise;Fonction
PHONE;05 05 00 00 01;"Awa ""A"" Sy";1 250 000,00;xof;Chef
PERSONAL_ID;="0505000003";Ba;150,000;FCFA;
;;Total;1,400,000;;
"""
ORDERS = """N° facture,Banque payeuse,to_bank,amount,currency,date,priority,allow_repeat,metadata
G-1 ,ABIDCIABXXX,DAKRSNDA,"1,250.50",GHS,1/14/2027,Haute,oui,"{""a"":1}"
G-2,ABIDCIAB,DAKRSNDA,1500 F CFA,,5 janvier 2027,,,
"""
PAIN = """<?xml version="1.0" encoding="ISO-8859-1"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>
<GrpHdr><MsgId>M</MsgId><NbOfTxs>1</NbOfTxs><CtrlSum>5.00</CtrlSum></GrpHdr><PmtInf><PmtMtd>TRF</PmtMtd>
<ReqdExctnDt><Dt>2026-12-01</Dt></ReqdExctnDt><DbtrAgt><FinInstnId><BICFI>ABIDCIAB</BICFI></FinInstnId></DbtrAgt>
<CdtTrfTxInf><PmtId><EndToEndId>E</EndToEndId></PmtId><Amt><InstdAmt Ccy="XOF">5.00</InstdAmt></Amt>
<CdtrAgt><FinInstnId><BIC>DAKRSNDA</BIC></FinInstnId></CdtrAgt><Cdtr><Nm>Aïssé</Nm></Cdtr>
<CdtrAcct><Id><Othr><Id>+2250505000001</Id></Othr></Id></CdtrAcct>
<RmtInf><Ustrd>a</Ustrd><Strd><CdtrRefInf><Ref>RF18</Ref></CdtrRefInf></Strd></RmtInf></CdtTrfTxInf>
</PmtInf></CstmrCdtTrfInitn></Document>"""
WORKBOOK = {
    "xl/sheet.xml": """<worksheet><sheetData><row r="1"><c r="A1" t="s"><v>0</v></c><c t="inlineStr"><is><t>Montant</t></is></c></row>
<row hidden="0"><c s="2"><v>505000001</v></c><c r="B2"><f>1+1</f><v>1.5E+3</v></c><c s="1"><v>46392</v></c></row></sheetData></worksheet>""",
    "xl/texts.xml": "<sst><si><r><t>T_x00E9_l</t></r></si></sst>",
    "xl/styles.xml": """<s><numFmts><numFmt numFmtId="164" formatCode="[Red]00\\ 00 &quot;F&quot;"/></numFmts>
<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="164"/></cellXfs></s>""",
    "xl/book.xml": '<w xmlns:r="r"><workbookPr date1904="0"/><sheets><sheet name="a" r:id="1"/></sheets></w>',
    "xl/_rels/book.xml.rels": """<R><R Id="1" Type="worksheet" Target="sheet.xml"/>
<R Id="2" Type="sharedStrings" Target="/xl/texts.xml"/><R Id="3" Type="styles" Target="styles.xml"/></R>""",
    "_rels/.rels": '<R><R Id="1" Type="officeDocument" Target="xl/book.xml"/></R>',
}
VALUES = ["1 250,50 FCFA", "GH₵ 1,250.500", "(+225) 05-05.00", "505000001.0", "2,250,505,000,001", "1er févr. 2027 10:00",
          "2026-12-17T06:20:00.5+01:00", "DE89 3704 0044 0532 0130 00", "set_01m8k7znpkft2r29jbzzfpwwct",
          "00-36c96eed0d0dc6b537103eda78106185-00f067aa0ba902b7-01", "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90"]
ORDER = '{"obligation_id":"a","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":1.5,"currency":"GHS"}'
WINDOW = '{"zone":"Africa/Abidjan","weekdays":[1],"sessions":[{"opens":"08:00","closes":"15:30","cut_off":"15:00"}]}'
BODIES = [ORDER, '{"orders":[%s]}' % ORDER, '{"obligations":[%s],"dry_run":true,"without":["ABIDCIAB"]}' % ORDER, WINDOW,
          '{"kind":"wallet","msisdn":"+221771234567","currency":"XOF","floor":"-5","tier":1}',
          '{"recipient_phone":"0241234567","user_id":7,"amount":"5","currency":"GHS","metadata":{"a":["\\u00e9"]}}']
RECORDS = [WINDOW, '{"country":"Senegal","lengths":[9],"starts":["7"],"trunk_zero":false}',
           '{"title":"A","currency":"XOF","prefixes":["05"],"min":"1","percent_cost":"1.5"}',
           '{"phrase":"needed","what":"a"}']
ANSWERS = ['{"id":1,"state":"PENDING_SETTLEMENT","participants":[{"id":2,"accounts":[{"id":3,"state":"SETTLED",'
           '"netSettlementAmount":{"amount":"-5.5","currency":"GHS"}}]}]}',
           '{"errorInformation":{"errorCode":"3100"},"data":{"transaction":{"id":"a"}}}',
           '{"transferId":"t","currentState":"COMPLETED","fulfil":{"body":{"transferState":"COMMITTED"}}}']
REQUEST = ("POST /a%20b?account=1&limit=%35 HTTP/1.1\r\nHost: a\r\nPrefer: wait=5, respond-async\r\nIdempotency-Key: k\r\n"
           "Content-Type: multipart/form-data; boundary=B\r\nContent-Length: 80\r\n\r\n"
           '--B\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\nx\r\n--B--\r\n')
SETTINGS = ['export A = "a\nb" # c\r\nB=\'x\'\nC=1 #d\n', "# list\nN'Guessan SARL; fraud; court\n"]
MT940 = """{1:F01X}{2:O940X}{4:\r
:20:A\n:25:1\n:28C:97/1\n:60F:C260406GHS10,\n:61:2604070407RDS1,5NTRFA//B\n/CHGS/GHS1,\n:86:166?20EREF+a?21SVWZ+b\n:20:33?32N
:61:260407D1.000,00NOV EREF\n:86:/CNTP/a/b/c//REMI/STRD/CUR/1/BENM//NAME/x\n:62M:D260407GHS988,5\n-}
:20:B\n:25:1\n:34F:XOF0\n:61:260407EC1,S103\n:NS:01a\n:90C:1XOF1,\n-"""
CAMT = """<Document><BkToCstmrStmt><GrpHdr><MsgPgntn><PgNb>1</PgNb></MsgPgntn></GrpHdr><Stmt><Id>1</Id>
<Acct><Id><IBAN>A</IBAN></Id><Ccy>XOF</Ccy></Acct><Bal><Tp><Cd>ITBD</Cd></Tp><Amt Ccy="XOF">1</Amt><Dt>2026-04-07</Dt></Bal>
<TxsSummry><TtlDbtNtries><NbOfNtries>1</NbOfNtries><Sum>5</Sum></TtlDbtNtries></TxsSummry>
<Ntry><Amt Ccy="XOF">5</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><NtryDtls><Btch><MsgId>M</MsgId></Btch><TxDtls/>
<TxDtls><Amt Ccy="XOF">5</Amt><Chrgs><Amt Ccy="XOF">1</Amt></Chrgs><RtrInf/><RmtInf><Ustrd>a</Ustrd><Strd/></RmtInf></TxDtls>
</NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>"""
SHEETS = ["""Compte : 12;Solde initial;1 000\nDate;Libellé;Débit;Crédit;Solde\n14/04/2026;a;(150,50);;849,50\n;b;;;
;Solde au 30/04/2026;;849,50;\n""", "Date,Amount (FCFA),Type,Fee,Status,Account\n1/14/2027,5 DR,D,1,Failed,1\n2027-01-05,5,C,,,2",
          """N°;Date;Heure;Référence;Service;Statut;N° de Compte;Wallet;N° de Compte;Débit;Crédit;Issue
;;;;;;7;Normal;Solde initial;;9\n1;14/04/2026;9:05;A1;Total;Succès;7;Normal;8;-2;;Failed\n;;;;Frais;;7;x;;1;\nTotal;;;;;;;;;3;0\n""",
          "Id,Date,Status,From / Fee,Currency,Amount,Currency,Balance\n1,27DEC2026 9:05 PM,OK,1,,-N5,NGN,4\n"]
BANK_JSON = """{"account_number":"1","currency":"XOF","opening_balance":{"amount":"9","date":"2026-11-20"},
"closing_balance":{"amount":4,"date":"2026-11-20"},"transactions":[{"amount":5,"debit_credit":"RC","status":"booked",
"value_date":"2026-11-20","reference":"ST0123456789ABCD","supplementary_details":"+221775550101","charges":"1"}]}"""


def zipped(parts):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in parts.items():
            archive.writestr(zipfile.ZipInfo(name), text)
    return out.getvalue()


STATEMENTS = {"mt": [MT940], "camt": [CAMT], "sheet": SHEETS + [zipped(WORKBOOK), zipped({"a.csv": SHEETS[0], "b.sta": MT940})], "json": [BANK_JSON]}
BY_PARSER = [[PAYROLL, PAYROLL.encode("utf-16"), PAIN.encode("latin-1"), zipped(WORKBOOK)], [ORDERS],
             ["\0".join(WORKBOOK.values())], VALUES, BODIES, RECORDS, ANSWERS, [REQUEST], SETTINGS,
             sum(STATEMENTS.values(), [])]
if any(sys.argv[2:]):
    BY_PARSER = [[]] * (len(BY_PARSER) - 1) + [STATEMENTS[sys.argv[2]]]

for parser, examples in enumerate(BY_PARSER):
    for number, example in enumerate(examples):
        content = example.encode() if isinstance(example, str) else example
        pathlib.Path(sys.argv[1], f"seed-{parser}-{number}").write_bytes(bytes([parser]) + content)

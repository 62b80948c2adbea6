"""A mapper: looks up each sale's product in the side file products.csv, and writes its category and revenue."""
import csv
import sys

with open("products.csv", encoding="utf-8-sig", newline="") as side_file:
    products = {row["product"]: row for row in csv.DictReader(side_file)}

for name, quantity in filter(None, csv.reader(sys.stdin)):
    if name in products:
        product = products[name]
        print(product["category"], int(quantity) * int(product["cents"]), sep="\t")
    else:
        print("reporter:counter:join,unknown products,1", file=sys.stderr)
